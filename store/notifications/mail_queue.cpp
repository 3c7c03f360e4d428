#include "store/notifications/mail_queue.hpp"

#include "core/destination.hpp"
#include "store/catalog/deliveries/missed_query.hpp"
#include "store/pg/session.hpp"

#include <algorithm>

namespace postrider::store {

namespace {

constexpr const char* claim_recipient_sql = R"(
update postrider.recipient r set due_at = now() + $1::int8 * interval '1 ms'
where (tenant, address) = (
  select tenant, address from postrider.recipient
  where sent_through < last_notice and due_at <= now()
  order by due_at limit 1 for update skip locked)
returning tenant, address, sent_through, last_notice, failures,
  encode(substr(sha256(convert_to(concat_ws(
    ' ', tenant, address, last_notice, extract(epoch from noticed_at)),
    'UTF8')), 1, 16), 'hex') as id,
  (select t.name from postrider.tenant t
   where t.id = r.tenant and r.address = any(t.contacts)) as name)";

// The first rows of each kind, with the number of that kind.
constexpr const char* unsent_notices_sql = R"(
select news, total, endpoint as key,
       postrider.endpoint_public_id(public_id) as endpoint, url,
       coalesce(nullif(description, ''), uid, '') as description, cause, remedy,
       affected, more, postrider.epoch_ms(since) / 1000 as since,
       postrider.epoch_ms(disables_at) / 1000 as disables_at
from (select n.*, k.news, e.public_id, e.url, e.description, e.uid,
             count(*) over (partition by k.news) as total,
             row_number() over (partition by k.news order by n.id) as place
      from postrider.notice n join postrider.endpoint e on e.id = n.endpoint
      left join postrider.incident i
        on i.endpoint = n.endpoint and i.quiet_since is null,
      lateral (select case when n.kind = 'recovered' and i.endpoint is not null
                           then 'failing_again' else n.kind end) as k (news)
      where n.tenant = $1 and n.id > $2::int8 and n.id <= $3::int8
        and e.deleted_at is null) as n
where place <= $4::int4 order by place)";

constexpr const char* finish_mail_sql = R"(
update postrider.recipient
set sent_through = greatest(sent_through, $3::int8), failures = 0,
    due_at = now() + $4::int8 * interval '1 ms'
where tenant = $1 and address = $2)";

constexpr const char* postpone_mail_sql = R"(
update postrider.recipient
set failures = failures + 1, due_at = now() + $4::int8 * interval '1 ms'
where tenant = $1 and address = $2 and sent_through < $3::int8)";

constexpr const char* expire_mail_sql = R"(
with notices as (
  delete from postrider.notice where endpoint in (
    select endpoint from postrider.notice
    where created_at < now() - $1::int8 * interval '1 hour'
    limit 10000 for update skip locked)
), recipients as (
  delete from postrider.recipient where (tenant, address) in (
    select tenant, address from postrider.recipient
    where noticed_at < now() - $1::int8 * interval '1 hour'
    limit 10000 for update skip locked)
  returning sent_through < last_notice as waiting)
select count(*) from recipients where waiting)";

std::chrono::sys_seconds notice_time(const pqxx::field& field) {
  return std::chrono::sys_seconds{
      std::chrono::seconds{field.as<std::int64_t>()}};
}

void add_notice(transaction& work, const pqxx::row& row, mail::digest& into) {
  const auto& names = mail::notice_kind_names;
  const auto kind = static_cast<std::size_t>(
      std::ranges::find(names, row["news"].c_str()) - names.begin());
  if (kind == names.size()) // of a newer release
    return;
  into.counts.at(kind) = row["total"].as<std::size_t>();
  auto& out = into.notices.emplace_back();
  out.kind = static_cast<mail::notice_kind>(kind);
  out.endpoint = row["endpoint"].c_str();
  out.description = row["description"].c_str();
  out.origin = origin_of(row["url"].c_str());
  out.cause = row["cause"].c_str();
  out.remedy = row["remedy"].c_str();
  out.affected = row["affected"].as<std::int64_t>();
  out.more_affected = row["more"].as<bool>();
  out.since = notice_time(row["since"]);
  if (!row["disables_at"].is_null())
    out.disables_at = notice_time(row["disables_at"]);
  if (out.kind == mail::notice_kind::recovered) {
    constexpr int examined = 1'000;
    const auto missed = missed_query{row["key"].as<std::int64_t>(), {}}
                            .count(work, examined)
                            .count;
    out.affected = missed.total;
    out.more_affected = missed.more;
  }
}

} // namespace

std::optional<claimed_mail> claim_mail(session& link,
                                       std::chrono::milliseconds hold) {
  return link.run([&](transaction& work) -> std::optional<claimed_mail> {
    const auto rows = work.exec_params(claim_recipient_sql, hold.count());
    if (rows.empty())
      return std::nullopt;
    const auto recipient = rows[0];
    claimed_mail out;
    out.through = recipient["last_notice"].as<std::int64_t>();
    out.failures = recipient["failures"].as<int>();
    auto& news = out.news;
    news.tenant = recipient["tenant"].c_str();
    news.address = recipient["address"].c_str();
    news.id = recipient["id"].c_str();
    if (recipient["name"].is_null())
      return out;
    news.tenant_name = recipient["name"].c_str();
    for (const auto& row :
         work.exec_params(unsent_notices_sql, news.tenant,
                          recipient["sent_through"].as<std::int64_t>(),
                          out.through, mail::max_listed_notices))
      add_notice(work, row, news);
    std::ranges::stable_sort(news.notices, {}, &mail::notice::kind);
    news.notices.resize(
        std::min(news.notices.size(), mail::max_listed_notices));
    return out;
  });
}

void finish_mail(session& link, const claimed_mail& claimed,
                 std::chrono::milliseconds interval) {
  link.run([&](transaction& work) {
    work.exec_params0(finish_mail_sql, claimed.news.tenant,
                      claimed.news.address, claimed.through, interval.count());
  });
}

void postpone_mail(session& link, const claimed_mail& claimed,
                   std::chrono::milliseconds wait) {
  link.run([&](transaction& work) {
    work.exec_params0(postpone_mail_sql, claimed.news.tenant,
                      claimed.news.address, claimed.through, wait.count());
  });
}

std::int64_t expire_mail(session& link) {
  return link.run([](transaction& work) {
    return work.exec_params1(expire_mail_sql, max_notice_age.count())[0]
        .as<std::int64_t>();
  });
}

} // namespace postrider::store
