#include "store/catalog/endpoints/catalog_endpoints.hpp"
#include "store/catalog/stats/overview.hpp"
#include "store/catalog/stats/overview_statements.hpp"
#include "store/queue/backlog.hpp"

#include <algorithm>
#include <tuple>

namespace postrider::store {

namespace {

constexpr std::chrono::seconds behind_after{5};
constexpr int failing_percent = 5;
// Delivery rows that one overview may read, shared among its candidates.
constexpr int overview_row_budget = 20'000;
// Candidates of each kind of trouble whose attempts are counted.
constexpr int most_counted = 50;

/// Worst first.
enum class trouble : std::uint8_t { circuit, behind, failing, paused, none };

struct overview_candidate {
  std::int64_t key = 0;
  uuid id;
  health_state state = health_state::healthy;
  bool paused = false;
  bool blocked = false;
  bool failed_lately = false;
  std::chrono::milliseconds due{0}; ///< the part of its lag that is not held
  troubled_endpoint shown = {};

  trouble kind() const {
    if (state == health_state::degraded || state == health_state::suspended)
      return trouble::circuit;
    const bool behind =
        state == health_state::healthy && shown.backlog.lag >= behind_after;
    if (behind && !paused)
      return trouble::behind;
    if (failed_lately)
      return trouble::failing;
    return behind ? trouble::paused : trouble::none;
  }

  auto rank() const {
    const auto which = kind();
    const bool by_failures =
        which == trouble::circuit || which == trouble::failing;
    return std::tuple{which, by_failures ? -shown.failed_attempts : 0,
                      -shown.backlog.lag, key};
  }
};

/// As for `count_open`: a replayed delivery is younger than its event.
std::chrono::milliseconds head_age(const pqxx::row& row) {
  if (row["head_event"].is_null())
    return {};
  const auto age =
      time_of(row["now_ms"]) - postrider::time_of(id_of(row["head_event"]));
  const std::chrono::milliseconds own{row["head_age_ms"].as<std::int64_t>()};
  return own.count() >= 0 ? std::min(age, own) : age;
}

overview_candidate read_candidate(const pqxx::row& row) {
  using std::chrono::milliseconds;
  overview_candidate out;
  out.key = row["id"].as<std::int64_t>();
  out.id = id_of(row["public_id"]);
  out.state = parse_health_state(row["state"].c_str()).value_or(out.state);
  out.paused = row["paused"].as<bool>();
  out.blocked = !row["blocked_ms"].is_null();
  out.failed_lately = row["failing"].as<bool>();
  const auto head = head_age(row);
  const milliseconds retry{row["retry_lag_ms"].as<std::int64_t>(0)};
  const milliseconds blocked{row["blocked_ms"].as<std::int64_t>(0)};
  out.shown.backlog.lag = std::max({milliseconds{0}, head, retry, blocked});
  out.shown.backlog.open =
      row["head_event"].is_null() && row["retry_lag_ms"].is_null() ? 0 : 1;
  if (out.state == health_state::healthy && !out.paused)
    out.due = row["head_held"].as<bool>(false) ? retry : std::max(head, retry);
  return out;
}

/// Sorts them, and keeps up to `most` of each kind of trouble.
void keep_worst(std::vector<overview_candidate>& all, int most) {
  std::ranges::sort(all, {}, &overview_candidate::rank);
  std::array<int, static_cast<std::size_t>(trouble::none)> seen{};
  std::vector<overview_candidate> kept;
  for (auto& one : all)
    if (one.kind() != trouble::none
        && ++seen.at(static_cast<std::size_t>(one.kind())) <= most)
      kept.push_back(std::move(one));
  all = std::move(kept);
}

void count_attempts(transaction& work, const std::optional<std::string>& tenant,
                    std::vector<overview_candidate>& all) {
  std::vector<std::int64_t> keys;
  keys.reserve(all.size());
  for (const auto& one : all)
    keys.push_back(one.key);
  for (const auto& row : work.exec_params(statements::overview_attempts, tenant,
                                          number_array(keys))) {
    auto& one = *std::ranges::find(all, row["id"].as<std::int64_t>(),
                                   &overview_candidate::key);
    const auto failed = row["failed"].as<std::int64_t>();
    const auto succeeded = row["succeeded"].as<std::int64_t>();
    one.shown.failed_attempts = failed;
    one.shown.succeeded_attempts = succeeded;
    one.shown.backlog.sampled = parse_bottleneck(row["bottleneck"].c_str());
    one.failed_lately =
        failed > 0 && failed * 100 >= (failed + succeeded) * failing_percent;
  }
}

/// Fills in the counts and the longest wait among those examined.
std::vector<overview_candidate>
find_worst(transaction& work, const std::optional<std::string>& tenant,
           overview& into) {
  // Unlike `walk_only`, allows hash joins: thousands may be failing at once.
  work.exec0("set local enable_seqscan = off; "
             "set local enable_bitmapscan = off; "
             "set local max_parallel_workers_per_gather = 0");
  const auto found = work.exec_params1(statements::overview_candidates, tenant);
  into.degraded = found["degraded"].as<std::int64_t>();
  into.suspended = found["suspended"].as<std::int64_t>();
  into.disabled = found["disabled"].as<std::int64_t>();
  into.paused = found["paused"].as<std::int64_t>();
  walk_only(work);
  std::vector<overview_candidate> out;
  for (const auto& row :
       work.exec_params(statements::overview_waits, tenant,
                        text_of(found["endpoints"]), text_of(found["firsts"]),
                        overview_row_budget / found["candidates"].as<int>())) {
    out.push_back(read_candidate(row));
    into.oldest_due = std::max(into.oldest_due, out.back().due);
  }
  keep_worst(out, most_counted);
  count_attempts(work, tenant, out);
  keep_worst(out, overview::most_listed);
  out.resize(std::min<std::size_t>(out.size(), overview::most_listed));
  return out;
}

/// Measures it here while no node is sampling, such as after one has died.
std::chrono::milliseconds oldest_due_of_all(catalog& db) {
  const auto stored = db.state().link.run(
      [](transaction& work) { return work.exec(statements::overview_sample); });
  if (!stored.empty())
    return std::chrono::milliseconds{stored[0][0].as<std::int64_t>()};
  const auto sample = backlog{db.state().where}.take();
  return std::max(sample.oldest_queued, sample.oldest_retrying)
      .value_or(std::chrono::milliseconds{0});
}

} // namespace

overview read_overview(catalog& db, const std::optional<std::string>& tenant) {
  overview out;
  if (!tenant)
    out.oldest_due = oldest_due_of_all(db);
  auto worst = db.state().link.run(
      [&](transaction& work) { return find_worst(work, tenant, out); });
  for (auto& one : worst) {
    auto row = find_endpoint(db, one.id);
    if (!row)
      continue;
    one.shown.row = *std::move(row);
    if (one.blocked)
      one.shown.backlog = count_open(db, one.id).value_or(one.shown.backlog);
    out.worst.push_back(std::move(one.shown));
  }
  return out;
}

} // namespace postrider::store
