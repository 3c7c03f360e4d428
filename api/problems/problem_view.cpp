#include "api/problems/problem_view.hpp"

#include "api/problems/condition_view.hpp"
#include "api/sources/source_views.hpp"
#include "config/nearest.hpp"
#include "core/public_id.hpp"

namespace postrider::api {

store::problem_filter problems_for(const access& who,
                                   std::optional<std::string> tenant) {
  store::problem_filter out{std::move(tenant)};
  out.with_outboxes = sees_outboxes(who);
  out.with_webhook_sources = !who.portal;
  return out;
}

std::optional<problem>
read_condition_state(const query_values& query, const std::string& name,
                     std::optional<condition_state>& into) {
  const auto text = query.find(name);
  if (!text || (into = parse_condition_state(*text)))
    return std::nullopt;
  const std::vector<std::string> names{condition_state_names.begin(),
                                       condition_state_names.end()};
  return bad_query(name
                   + " must be ok, behind, blocked, failing, paused or disabled"
                   + config::did_you_mean(text->substr(0, 64), names));
}

void write_problem_row(json_writer& out, const store::problem_row& row,
                       const access& who) {
  out.begin_object();
  out.key("kind").string(row.endpoint ? "endpoint" : "source");
  out.key("id").string(row.endpoint ? endpoint_public_id(*row.endpoint)
                                    : row.source);
  if (!row.tenant.empty())
    out.owner(row.tenant);
  if (row.endpoint) {
    out.key("url").string(row.url);
    out.key("description").string(row.description);
  }
  write_condition(out, row.diagnosis, audience_of(who));
  out.end_object();
}

const shape& problem_row_shown() {
  static const shape shown{
      "ProblemEntry",
      "An endpoint or source whose condition is not `ok`.",
      {{"kind", one_of({"endpoint", "source"}), "", always},
       {"id", a_text, "", always},
       {"tenant", a_text, "Absent for an outbox source."},
       {"url", a_text, "Of an endpoint."},
       {"description", a_text, "Of an endpoint."},
       {"condition", condition_schema(), "", always}}};
  return shown;
}

void write_problem_totals(json_writer& out, const store::problem_totals& of) {
  out.begin_object();
  for (std::size_t state = 1; state < of.by_state.size(); ++state)
    out.key(condition_state_names.at(state)).number(of.by_state.at(state));
  out.key("affected").number(of.affected);
  out.end_object();
}

std::string problem_totals_schema() {
  std::vector<member> members;
  for (const auto name : std::span{condition_state_names}.subspan(1))
    members.push_back({std::string{name}, a_count, "", always});
  members.push_back({"affected", a_count, "Events, over all of them.", always});
  return object_of(members);
}

} // namespace postrider::api
