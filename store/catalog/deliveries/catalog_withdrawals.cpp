#include "store/catalog/deliveries/withdrawal.hpp"

#include "core/public_id.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/deliveries/deliveries.hpp"
#include "store/catalog/deliveries/scheduled.hpp"
#include "store/catalog/events/erase_event.hpp"
#include "store/catalog/events/events.hpp"
#include "store/error.hpp"
#include "store/queue/packs.hpp"

namespace postrider::store {

namespace {

// Scheduled, open, ended, or not there.
const std::string find_delivery_sql = R"(
select f.event, f.open, f.scheduled, e.tenant from (
  select event, endpoint, true as open, true as scheduled
  from postrider.scheduled_delivery
  where partition = $1::int2 and id = $2::int8
  union all
  select event, endpoint, true, false from postrider.delivery
  where partition = $1::int2 and id = $2::int8
  union all
  select event, endpoint, false, false
  from )" + packs::attempts_of("$2::int8")
                                      + R"( a
  where partition = $1::int2 and final
  order by open desc limit 1) f
left join postrider.endpoint e on e.id = f.endpoint)";

constexpr const char* erase_sql = R"(
update postrider.event
set payload = '', headers = null, erased_at = now()
where id = $1::uuid and erased_at is null
returning coalesce(first_delivery, 0) as first,
          coalesce(last_delivery, 0) as last, tenant)";

// Those that it was accepted with, and those that were made later.
constexpr const char* open_sql = R"(
select partition, id from postrider.delivery
where partition = any(array(select id from postrider.partition))
  and id between $2::int8 and $3::int8 and event = $1::uuid
union all
select partition, id from postrider.delivery
where partition = any(array(select id from postrider.partition))
  and id = any(array(select delivery from postrider.replayed
                     where event = $1::uuid))
  and event = $1::uuid)";

// A receiver may have said it back.
constexpr const char* responses_sql = R"(
update postrider.attempt set response = null
where delivery = any($1::int8[]) and response is not null)";

const std::string all_sql =
    "select delivery, endpoint from "
    + packs::attempts_of_event("$1::uuid", "$2::int8", "$3::int8") + R"( a
union
select delivery, endpoint from postrider.replayed where event = $1::uuid)";

// Whoever hears of the endpoint forgets the payloads that it has in memory.
// One negative entry is enough for that.
constexpr const char* mark_sql = R"(
update postrider.endpoint
set withdrawn = case when 0 > any(withdrawn) then withdrawn
                     else $2::int8 || withdrawn end
where id = $1::int8)";

/// Cancels the delivery with the public id `id`, whose row has the key `key`.
withdrawal_answer cancel_row(transaction& work, const author& by,
                             const delivery_ref& id, const delivery_ref& key) {
  const auto found =
      work.exec_params(find_delivery_sql, int{key.partition}, key.id);
  if (found.empty() || salt_of(id_of(found[0]["event"])) != id.salt)
    return withdrawal_answer::not_found;
  if (!found[0]["open"].as<bool>())
    return withdrawal_answer::wrong_state;
  withdrawn done;
  if (found[0]["scheduled"].as<bool>())
    done.ended = cancel_scheduled(work, text_of(found[0]["event"]), key.id,
                                  key.id, end_reason::withdrawn);
  else
    done = withdraw(work, {key.partition}, {key.id}, end_reason::withdrawn);
  if (done.ended + done.told == 0)
    return withdrawal_answer::wrong_state;
  note(work, by, "delivery.cancelled", delivery_public_id(id),
       text_of(found[0]["tenant"]), {});
  return done.ended > 0 ? withdrawal_answer::done : withdrawal_answer::told;
}

} // namespace

withdrawal_answer cancel_delivery(catalog& db, const delivery_ref& id) {
  return db.state().link.run([&](transaction& work) {
    const auto answer = cancel_row(work, db.state().by, id, id);
    if (answer == withdrawal_answer::done || answer == withdrawal_answer::told)
      return answer;
    // It may have been scheduled, and released a moment ago or earlier.
    const auto key = current_ref(work, id);
    return key == id ? answer : cancel_row(work, db.state().by, id, key);
  });
}

std::optional<std::string> erase_event(transaction& work,
                                       const std::string& id) {
  work.exec0("set local enable_seqscan = off");
  const auto erased = work.exec_params(erase_sql, id);
  if (erased.empty())
    return std::nullopt;
  const auto first = erased[0]["first"].as<std::int64_t>();
  const auto last = erased[0]["last"].as<std::int64_t>();
  cancel_scheduled(work, id, first, last, end_reason::payload_erased);
  std::vector<std::int64_t> partitions;
  std::vector<std::int64_t> open;
  for (const auto& row : work.exec_params(open_sql, id, first, last)) {
    partitions.push_back(row["partition"].as<std::int64_t>());
    open.push_back(row["id"].as<std::int64_t>());
  }
  withdraw(work, partitions, open, end_reason::payload_erased);
  std::vector<std::int64_t> all;
  const auto had = work.exec_params(all_sql, id, first, last);
  for (const auto& row : had)
    all.push_back(row["delivery"].as<std::int64_t>());
  work.exec_params0(responses_sql, number_array(all));
  if (!had.empty())
    work.exec_params0(mark_sql, had[0]["endpoint"].as<std::int64_t>(),
                      -all.front());
  return text_of(erased[0]["tenant"]);
}

bool erase_payload(catalog& db, const uuid& event) {
  const auto id = to_string(event);
  return db.state().link.run([&](transaction& work) {
    const auto tenant = erase_event(work, id);
    if (!tenant)
      return !work.exec_params("select from postrider.event "
                               "where id = $1::uuid",
                               id)
                  .empty();
    note(work, db.state().by, "event.payload_erased", event_public_id(event),
         *tenant, {});
    return true;
  });
}

void erase_response(catalog& db, const attempt_row& attempt) {
  db.state().link.run([&](transaction& work) {
    work.exec_params0("update postrider.attempt set response = null "
                      "where delivery = $1::int8 and number = $2::int2",
                      attempt.delivery.id, attempt.number);
    note(work, db.state().by, "attempt.response_erased",
         attempt_public_id(attempt.delivery, attempt.number), attempt.tenant,
         {});
  });
}

} // namespace postrider::store
