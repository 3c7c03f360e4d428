#include "store/catalog/declared/definition_history.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <utility>

namespace postrider::store {

namespace {

constexpr const char* read_definitions_sql = R"(
select resource, to_json(applied), to_json(known)
from postrider.config_definition where resource = any($1::text[]))";

constexpr const char* record_definition_sql = R"(
insert into postrider.config_definition as d (resource, applied, known)
values ($1, $2::int8[], $2::int8[])
on conflict (resource) do update
set applied = excluded.applied, known = (excluded.known || d.known)[1:200])";

constexpr const char* record_source_sql = R"(
insert into postrider.config_source (name, declared) values ($1, $2::int8[])
on conflict (name) do update set declared = excluded.declared, seen_at = now())";

constexpr const char* trim_sources_sql = R"(
delete from postrider.config_source where name in (
  select name from postrider.config_source order by seen_at desc offset 256))";

std::set<std::int64_t> fingerprints_in(const pqxx::field& json) {
  std::set<std::int64_t> out;
  for (const auto& one : nlohmann::json::parse(json.c_str()))
    if (one.is_number_integer())
      out.insert(one.get<std::int64_t>());
  return out;
}

bool shares_any(const std::set<std::int64_t>& all, const auto& some) {
  return std::ranges::any_of(
      some, [&](std::int64_t one) { return all.contains(one); });
}

} // namespace

definition_history::definition_history(transaction& work, std::string source,
                                       const std::vector<declaration>& declared)
    : work_{work}, source_{std::move(source)} {
  std::vector<std::string> labels;
  labels.reserve(declared.size());
  for (const auto& one : declared)
    labels.push_back(one.label());
  for (const auto& row :
       work.exec_params(read_definitions_sql, text_array(labels)))
    resources_[text_of(row[0])] = {fingerprints_in(row[1]),
                                   fingerprints_in(row[2])};
  for (const auto& row :
       work.exec_params("select to_json(declared) from postrider.config_source "
                        "where name = $1",
                        source_))
    last_declared_ = fingerprints_in(row[0]);
}

bool definition_history::is_outdated(const declaration& one) const {
  const auto found = resources_.find(one.label());
  if (found == resources_.end())
    return false;
  const auto& [current, known] = found->second;
  if (shares_any(current, one.fingerprints)
      || !shares_any(known, one.fingerprints))
    return false;
  if (!last_declared_)
    return true;
  // A source that agreed with the database last time has been rolled back.
  return current.empty() ? shares_any(*last_declared_, known)
                         : !shares_any(*last_declared_, current);
}

void definition_history::record_applied(const declaration& one) {
  const auto label = one.label();
  const auto& current = resources_[label].current;
  if (!std::ranges::all_of(one.fingerprints, [&](std::int64_t fingerprint) {
        return current.contains(fingerprint);
      }))
    work_.exec_params0(record_definition_sql, label,
                       number_array(one.fingerprints));
}

void definition_history::record_pruned(const std::string& label) {
  work_.exec_params0(record_definition_sql, label, "{}");
}

void definition_history::record_source(
    const std::vector<declaration>& declared) {
  std::vector<std::int64_t> all;
  for (const auto& one : declared)
    all.insert(all.end(), one.fingerprints.begin(), one.fingerprints.end());
  work_.exec_params0(record_source_sql, source_, number_array(all));
  work_.exec0(trim_sources_sql);
}

} // namespace postrider::store
