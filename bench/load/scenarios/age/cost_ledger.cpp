#include "bench/load/scenarios/age/cost_ledger.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <set>
#include <utility>

namespace postrider::app {

namespace {

constexpr std::array cost_figures{
    &call_cost::table_pages, &call_cost::index_pages, &call_cost::rows,
    &call_cost::locks,       &call_cost::descents,    &call_cost::timeouts};

/// On one line, without comments and the schema's name, and with `0` for each
/// number, such as the date of a partition.
std::string folded_sql(std::string sql) {
  for (std::size_t at = 0; (at = sql.find("/*", at)) != sql.npos;)
    sql.erase(at, std::min(sql.find("*/", at), sql.size()) + 2 - at);
  constexpr std::string_view schema = "postrider.";
  std::string text;
  for (const char c : sql) {
    const auto byte = static_cast<unsigned char>(c);
    const char folded = std::isspace(byte) ? ' ' : std::isdigit(byte) ? '0' : c;
    const char last = text.empty() ? ' ' : text.back();
    if (folded == '0' && std::isalpha(static_cast<unsigned char>(last)))
      text += c;
    else if (folded != last || (folded != ' ' && folded != '0'))
      text += folded;
    if (text.ends_with(schema))
      text.resize(text.size() - schema.size());
  }
  return text;
}

work_kind kind_of_job(const std::string& job) {
  static const std::set<std::string> event_path{
      "ingest", "reader", "payloads", "numbering", "settler", "scheduler"};
  return event_path.contains(job) ? work_kind::event : work_kind::background;
}

} // namespace

void keep_highest(work_costs& all, const std::string& key,
                  const counted_work& work) {
  auto& kept = all.try_emplace(key, work).first->second.cost;
  for (const auto figure : cost_figures)
    kept.*figure = std::max(kept.*figure, work.cost.*figure);
}

void cost_ledger::open() {
  const std::lock_guard lock{mutex_};
  costs_.clear();
  open_ = true;
}

work_costs cost_ledger::close() {
  const std::lock_guard lock{mutex_};
  open_ = false;
  return std::exchange(costs_, {});
}

void cost_ledger::note(const std::string& application, const std::string& sql,
                       const call_cost& cost) {
  const auto job = application.substr(application.find(' ') + 1);
  const std::lock_guard lock{mutex_};
  if (call_ && (job == "catalog" || job == "producer")) {
    for (const auto figure : cost_figures)
      (*call_).*figure += cost.*figure;
    return;
  }
  const auto key = job + ": " + folded_sql(sql);
  keep_highest(costs_, key,
               {key.substr(0, 100), kind_of_job(job), job, sql, cost});
}

void cost_ledger::begin_call() {
  const std::lock_guard lock{mutex_};
  call_ = call_cost{};
}

void cost_ledger::end_call(const std::string& name, work_kind kind) {
  const std::lock_guard lock{mutex_};
  keep_highest(costs_, name, {.name = name, .kind = kind, .cost = *call_});
  call_.reset();
}

} // namespace postrider::app
