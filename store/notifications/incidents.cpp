#include "store/notifications/incidents.hpp"

#include "core/condition/condition.hpp"
#include "store/notifications/announcement.hpp"
#include "store/notifications/missed_notices.hpp"
#include "store/pg/session.hpp"

#include <algorithm>
#include <vector>

namespace postrider::store {

namespace {

constexpr int incident_batch = 500;
constexpr int recovery_batch = 100;

const std::string incident_turn_sql = std::string{R"(
select (exists (select from postrider.problem)
        or exists (select from postrider.incident))
       and )"} + announcement::take_turn_sql;

// An endpoint that was disabled long before any node looked is no news.
constexpr const char* begin_incidents_sql = R"(
insert into postrider.incident (endpoint, since)
select endpoint, since from diagnosis p
where trouble and (state <> 'disabled' or since > now() - interval '1 day')
  and not exists (select from postrider.incident i where i.endpoint = p.endpoint)
limit 10000
on conflict do nothing)";

constexpr const char* note_quiet_sql = R"(
update postrider.incident
set quiet_since = case when quiet_since is null then now() end, checked_at = null
where endpoint = any(array(
  select i.endpoint from postrider.incident i left join diagnosis p using (endpoint)
  where coalesce(p.trouble or p.halted, false) = (i.quiet_since is not null)
  limit 10000)))";

// Nobody was told of these, or their endpoint's row is gone.
constexpr const char* forget_incidents_sql = R"(
delete from postrider.incident where endpoint = any(array(
  select i.endpoint from postrider.incident i left join diagnosis p using (endpoint)
  where i.stage = 'pending'
        and (p.halted or i.quiet_since <= now() - $1::int8 * interval '1 ms')
     or i.quiet_since is not null
        and not exists (select from postrider.endpoint e
                        where e.id = i.endpoint offset 0)
  limit 10000)))";

// An endpoint that was enabled, or got a later deadline, can be warned again.
constexpr const char* rewind_incidents_sql = R"(
update postrider.incident set stage = 'opened' where endpoint = any(array(
  select i.endpoint from postrider.incident i join diagnosis p using (endpoint)
  left join postrider.endpoint_health h using (endpoint)
  where p.trouble and p.state <> 'disabled'
    and (i.stage = 'disabled'
         or i.stage = 'disabling'
            and h.retire_at > now() + $1::int8 * interval '1 ms')
  limit 10000)))";

constexpr const char* escalations_sql = R"(
select i.endpoint, due.stage, p.state, p.cause, p.detail, i.since::text
from postrider.incident i join diagnosis p using (endpoint)
left join postrider.endpoint_health h using (endpoint),
lateral (select case
  when p.state = 'disabled' then 'disabled'
  when $2::int8 > 0 and h.retire_at <= now() + $2::int8 * interval '1 ms'
    then 'disabling'
  when i.seen_at <= now() - $1::int8 * interval '1 ms' then 'opened'
  end) as due (stage),
(values ('{pending,opened,disabling,disabled}'::text[])) as stages (in_order)
where p.trouble and array_position(in_order, due.stage)
                    > array_position(in_order, i.stage collate "default")
limit $3::int4)";

constexpr const char* deleted_incidents_sql = R"(
select i.endpoint from postrider.incident i
join postrider.endpoint e on e.id = i.endpoint
where i.quiet_since is not null and i.stage <> 'pending'
  and e.deleted_at is not null
limit $1::int4)";

// Enabling an endpoint clears its problem but proves nothing.
constexpr const char* recovery_candidates_sql = R"(
update postrider.incident i set checked_at = now() where endpoint = any(array(
  select endpoint from postrider.incident
  where stage <> 'pending' and quiet_since <= now() - $1::int8 * interval '1 ms'
    and coalesce(checked_at, '-infinity')
        <= now() - least($1::int8, 60000) * interval '1 ms'
  order by checked_at nulls first limit $2::int4))
returning endpoint, greatest(since, (
  select h.since from postrider.endpoint_health h
  where h.endpoint = i.endpoint and h.origin = 'operator'))::text)";

constexpr const char* last_failed_attempt_sql = R"(
select greatest(max(at), $2::timestamptz)::text
from (select at, outcome from postrider.attempt
      where endpoint = $1::int8 and outcome <> 'succeeded'
        and at > $2::timestamptz
      order by at desc limit 1000) as a
where outcome = 'failed')";

constexpr const char* lasting_failure_sql = R"(
select $1::timestamptz >= $2::timestamptz + $3::int8 * interval '1 ms')";

constexpr const char* later_success_sql = R"(
select 1
from (select at, outcome from postrider.attempt
      where endpoint = $1::int8 and final
      order by delivery desc limit 1000) as a
where outcome = 'succeeded' and at >= $2::timestamptz
limit 1)";

constexpr const char* later_pack_sql = R"(
select 1
from (select at from postrider.success where endpoint = $1::int8
      order by block desc limit 200) as s
where at >= $2::timestamptz
limit 1)";

constexpr const char* publish_incidents_sql = R"(
select postrider.tell_operators('incident.' || n.stage, jsonb_strip_nulls(
  jsonb_build_object(
    'incident', i.id, 'endpoint', postrider.endpoint_public_id(e.public_id),
    'tenant', e.tenant, 'uid', e.uid, 'state', p.state, 'cause', p.cause,
    'message', nullif(n.message, ''), 'affected', p.waiting + p.lost,
    'since', postrider.rfc3339(i.since),
    'missed', case when n.stage = 'resolved' then coalesce(m.count, 0) end,
    'disables_at',
    case when n.stage = 'disabling' then postrider.rfc3339(h.retire_at) end)))
from unnest($1::int8[], $2::text[], $3::text[]) as n (endpoint, stage, message)
join postrider.incident i using (endpoint)
join postrider.endpoint e on e.id = n.endpoint
left join postrider.endpoint_health h on h.endpoint = n.endpoint
left join postrider.missed m on m.endpoint = n.endpoint
left join postrider.problem p on p.endpoint = n.endpoint and n.message <> '')";

constexpr const char* with_incident_notices_sql = R"(
with notices as (
  select n.endpoint, e.tenant,
         case when n.stage = 'resolved' then 'recovered'
              when n.stage <> 'opened' then n.stage
              when p.state = 'blocked' then 'blocked' else 'failing' end as kind,
         n.cause, n.remedy, coalesce(p.waiting + p.lost, 0) as affected,
         coalesce(p.more, false) as more, i.since,
         case when n.stage = 'disabling' then h.retire_at end as disables_at
  from unnest($2::int8[], $3::text[], $4::text[], $5::text[])
       as n (endpoint, stage, cause, remedy)
  join postrider.incident i using (endpoint)
  join postrider.endpoint e on e.id = n.endpoint
  left join postrider.endpoint_health h on h.endpoint = n.endpoint
  left join postrider.problem p on p.endpoint = n.endpoint and n.cause <> ''
  where n.stage <> 'closed'))";

constexpr const char* store_stages_sql = R"(
with n (endpoint, stage) as (select * from unnest($1::int8[], $2::text[])),
ended as (
  delete from postrider.incident i using n
  where i.endpoint = n.endpoint and n.stage in ('resolved', 'closed'))
update postrider.incident i set stage = n.stage from n
where i.endpoint = n.endpoint and n.stage not in ('resolved', 'closed'))";

/// Collects the announcements of one transaction, at most one per endpoint.
class incident_news {
public:
  void add(std::int64_t endpoint, std::string stage, const condition& of = {}) {
    if (std::ranges::count(endpoints_, endpoint) > 0)
      return;
    endpoints_.push_back(endpoint);
    if (stage == "resolved")
      resolved_.push_back(endpoint);
    stages_.push_back(std::move(stage));
    messages_.push_back(describe(of));
    causes_.push_back(describe(of, audience::customers));
    remedies_.push_back(remedy_of(of, audience::customers));
  }

  std::size_t size() const { return endpoints_.size(); }

  void announce(transaction& work, const notification_settings& rules) const {
    if (endpoints_.empty())
      return;
    const auto endpoints = number_array(endpoints_);
    const auto stages = text_array(stages_);
    work.exec_params(publish_incidents_sql, endpoints, stages,
                     text_array(messages_));
    work.exec_params0(std::string{with_incident_notices_sql}
                          + announcement::queue_notices_sql,
                      announcement::gathering_ms(rules), endpoints, stages,
                      text_array(causes_), text_array(remedies_));
    note_missed_announced(work, resolved_);
    work.exec_params0(store_stages_sql, endpoints, stages);
  }

private:
  std::vector<std::int64_t> endpoints_;
  std::vector<std::string> stages_;
  std::vector<std::string> messages_; ///< for operators
  std::vector<std::string> causes_;   ///< for customers, like `remedies_`
  std::vector<std::string> remedies_;
  std::vector<std::int64_t> resolved_;
};

std::string on_diagnosis(const char* statement) {
  return std::string{announcement::with_diagnosis_sql} + statement;
}

/// The time of the last failure after `since`, or else `since`.
std::string last_failure_time(transaction& work, std::int64_t endpoint,
                              const std::string& since) {
  return work.exec_params1(last_failed_attempt_sql, endpoint, since)[0]
      .as<std::string>();
}

bool has_success_after(transaction& work, std::int64_t endpoint,
                       const std::string& after) {
  return !work.exec_params(later_success_sql, endpoint, after).empty()
         || !work.exec_params(later_pack_sql, endpoint, after).empty();
}

/// A loss remains a problem for a while although events get through again. That
/// time does not count towards `failing_after`.
bool has_ended_early(transaction& work, const pqxx::row& escalation,
                     condition_cause cause,
                     const notification_settings& rules) {
  if (cause != condition_cause::dead_letters
      && cause != condition_cause::expired)
    return false;
  const auto endpoint = escalation["endpoint"].as<std::int64_t>();
  const auto since = escalation["since"].as<std::string>();
  const auto last = last_failure_time(work, endpoint, since);
  return !work.exec_params1(lasting_failure_sql, last, since,
                            rules.failing_after.count())[0]
              .as<bool>()
         && has_success_after(work, endpoint, last);
}

void find_escalations(transaction& work, const notification_settings& rules,
                      incident_news& news) {
  for (const auto& row : work.exec_params(
           on_diagnosis(escalations_sql), rules.failing_after.count(),
           rules.warn_before.count(), incident_batch)) {
    condition problem{
        parse_condition_cause(row["state"].c_str(), row["cause"].c_str())};
    problem.detail = row["detail"].c_str();
    const auto stage = row["stage"].as<std::string>();
    if (stage != "opened" || !has_ended_early(work, row, problem.cause, rules))
      news.add(row["endpoint"].as<std::int64_t>(), stage, problem);
  }
}

void find_endings(transaction& work, const notification_settings& rules,
                  incident_news& news) {
  for (const auto& row :
       work.exec_params(deleted_incidents_sql, incident_batch - recovery_batch))
    news.add(row[0].as<std::int64_t>(), "closed");
  for (const auto& row :
       work.exec_params(recovery_candidates_sql, rules.recovered_after.count(),
                        recovery_batch))
    if (const auto endpoint = row[0].as<std::int64_t>(); has_success_after(
            work, endpoint, last_failure_time(work, endpoint, row[1].c_str())))
      news.add(endpoint, "resolved");
}

} // namespace

bool may_have_announcements(session& link) {
  constexpr const char* sql = R"(
select exists (select from postrider.problem)
       or exists (select from postrider.incident)
       or exists (select from postrider.missed)
       or exists (select from postrider.missed_announcement))";
  return link.poll(sql)[0][0].as<bool>();
}

bool advance_incidents(session& link, const notification_settings& rules) {
  return link.run([&](transaction& work) {
    if (!work.exec1(incident_turn_sql)[0].as<bool>())
      return false;
    work.exec0(on_diagnosis(begin_incidents_sql));
    work.exec0(on_diagnosis(note_quiet_sql));
    work.exec_params0(on_diagnosis(forget_incidents_sql),
                      rules.recovered_after.count());
    work.exec_params0(on_diagnosis(rewind_incidents_sql),
                      rules.warn_before.count());
    incident_news news;
    find_escalations(work, rules, news);
    find_endings(work, rules, news);
    news.announce(work, rules);
    return news.size() >= recovery_batch;
  });
}

} // namespace postrider::store
