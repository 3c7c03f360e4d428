#include "store/notifications/notice_rows.hpp"

#include "core/condition/failure_kind.hpp"
#include "core/destination.hpp"

#include <algorithm>

namespace postrider::store {

namespace {

// The first rows of each kind, with the number of that kind. Retries also end
// when the endpoint is disabled. A count from before the latest loss is a lower
// bound.
constexpr const char* unsent_notices_sql = R"(
select news, total, n.endpoint as key,
       postrider.endpoint_public_id(public_id) as endpoint, url,
       coalesce(nullif(description, ''), uid, '') as description, n.cause, n.remedy,
       array_to_string(array(select pattern from postrider.subscription s
                             where s.endpoint = n.endpoint
                             order by pattern limit 40), ', ') as types,
       postrider.epoch_ms(n.since) as since,
       postrider.epoch_ms(n.disables_at) as disables_at,
       p.waiting, p.more as more_waiting,
       postrider.epoch_ms(case when h.retire_at < p.retry_until then h.retire_at
                               else p.retry_until end) as retry_until,
       m.count as missed,
       m.more or coalesce(m.counted_at, '-infinity') < m.ended_until as more_missed,
       postrider.epoch_ms(m.ended_until) as ended_until,
       postrider.epoch_ms(m.since) as missed_since,
       postrider.epoch_ms(m.kept_until) as kept_until
from (select n.*, k.news, e.public_id, e.url, e.description, e.uid,
             count(*) over (partition by k.news) as total,
             row_number() over (partition by k.news order by n.id) as place
      from postrider.notice n join postrider.endpoint e on e.id = n.endpoint
      left join postrider.incident i
        on i.endpoint = n.endpoint and i.quiet_since is null,
      lateral (select case when n.kind = 'recovered' and i.endpoint is not null
                           then 'failing_again' else n.kind end) as k (news)
      where n.tenant = $1 and n.id > $2::int8 and n.id <= $3::int8
        and e.deleted_at is null
        and (n.kind <> 'missed' or exists (
          select from postrider.missed m where m.endpoint = n.endpoint
            and m.count > 0 and m.since is not null offset 0))) as n
left join postrider.problem p on p.endpoint = n.endpoint
left join postrider.endpoint_health h on h.endpoint = n.endpoint
left join postrider.missed m on m.endpoint = n.endpoint
where place <= $4::int4 order by place)";

// Unlike a sum with an interval, these bounds rule out other days at planning.
constexpr const char* latest_loss_sql = R"(
select status, error, response from postrider.attempt
where endpoint = $1::int8 and outcome <> 'succeeded' and final
  and at between to_timestamp($2::int8 / 1e3 - 1) and to_timestamp($2::int8 / 1e3 + 1)
order by at desc limit 1)";

std::optional<condition_time> notice_time(const pqxx::field& field) {
  if (field.is_null())
    return std::nullopt;
  return condition_time{std::chrono::milliseconds{field.as<std::int64_t>()}};
}

/// Empty if the latest loss was no failed attempt.
std::string latest_loss_of(transaction& work, const pqxx::row& notice) {
  const auto rows =
      work.exec_params(latest_loss_sql, notice["key"].as<std::int64_t>(),
                       notice["ended_until"].as<std::int64_t>(0));
  if (rows.empty())
    return {};
  return failure_text({rows[0]["status"].as<int>(0), rows[0]["error"].c_str(),
                       rows[0]["response"].c_str()});
}

mail::notice read_notice(const pqxx::row& row, mail::notice_kind kind) {
  mail::notice out;
  out.kind = kind;
  out.endpoint = row["endpoint"].c_str();
  out.description = row["description"].c_str();
  out.origin = origin_of(row["url"].c_str());
  out.types = row["types"].c_str();
  out.cause = row["cause"].c_str();
  out.remedy = row["remedy"].c_str();
  out.since = notice_time(row["since"]).value_or(condition_time{});
  out.disables_at = notice_time(row["disables_at"]);
  out.waiting = row["waiting"].as<std::int64_t>(0);
  out.more_waiting = row["more_waiting"].as<bool>(false)
                     && out.waiting >= condition::most_counted;
  out.retry_until = notice_time(row["retry_until"]);
  out.missed = {
      row["missed"].as<std::int64_t>(0), row["more_missed"].as<bool>(false),
      notice_time(row["missed_since"]), notice_time(row["kept_until"])};
  return out;
}

} // namespace

void read_notices(transaction& work, std::int64_t after, std::int64_t through,
                  mail::digest& into) {
  const auto& names = mail::notice_kind_names;
  for (const auto& row :
       work.exec_params(unsent_notices_sql, into.tenant, after, through,
                        mail::max_listed_notices)) {
    const auto kind = static_cast<std::size_t>(
        std::ranges::find(names, row["news"].c_str()) - names.begin());
    if (kind == names.size()) // of a newer release
      continue;
    into.counts.at(kind) = row["total"].as<std::size_t>();
    auto& added = into.notices.emplace_back(
        read_notice(row, static_cast<mail::notice_kind>(kind)));
    if (added.kind == mail::notice_kind::missed)
      added.last_failure = latest_loss_of(work, row);
  }
  std::ranges::stable_sort(into.notices, {}, &mail::notice::kind);
  into.notices.resize(std::min(into.notices.size(), mail::max_listed_notices));
}

} // namespace postrider::store
