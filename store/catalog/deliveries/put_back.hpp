#pragma once

#include <string>
#include <string_view>

namespace postrider::store {

/// A due time just before now that follows the position of `id` in the array
/// `ids`. Retries are read by due time, so equal times would lose their order.
/// It counts from the statement, not the transaction: a row that commits over
/// 10 s after its due time is found only by the reader's slow sweep.
inline std::string due_in_order(const std::string& ids, const std::string& id) {
  return "statement_timestamp() - (cardinality(" + ids + ") - array_position("
         + ids + ", " + id + ")) * interval '1 us'";
}

/// The statement that puts ended deliveries back: `which` is its `where` and
/// what follows, with `a` for the attempt that was a delivery's last. Attempts
/// go on counting, so that each keeps a number of its own, with three more to
/// make; the delivery competes as a retry that is due, since the readers'
/// cursors have passed its id. Those of a disabled endpoint stay as they are.
///
/// A cancellation that was left to a node is revoked. An older node needs time
/// to reread the endpoint, or it would cancel the delivery again.
///
/// Nothing is put back before its event's `deliver_at`. An `expires_at` that
/// has passed no longer applies.
///
/// With `reset` they get their whole schedule instead (core/retry/reset.hpp).
inline std::string put_back(std::string_view which, bool reset = false,
                            const std::string& due = "statement_timestamp()") {
  const std::string limit =
      reset
          ? "postrider.with_uncounted_attempts(null, greatest(a.number + 1, 1))"
          : "greatest(a.number + 1, 1) + 3";
  const std::string highest = reset ? "32667" : "32764";
  return R"(
with older as materialized (
  select postrider.older_node('owner_endings') is not null
), restored as (
insert into postrider.delivery (
  id, endpoint, stream, deadline, due_at, event, size, partition, attempts,
  max_attempts, state, sequence, scheduled_as, scheduled_for, expires)
select a.delivery, a.endpoint,
       postrider.stream_of(e.ordering_key, v.ordering_key, v.headers, v.payload),
       least(now() + e.max_age,
             case when v.expires_at > now() then v.expires_at end),
       case when a.delivery = any(e.withdrawn) and (table older)
            then now() + interval '2 s' else )"
         + due + R"( end,
       a.event, octet_length(v.payload), a.partition,
       greatest(a.number + 1, 1), )"
         + limit + R"(, 'retrying',
       a.sequence, s.scheduled_as,
       case when s.scheduled_as is not null then v.deliver_at end,
       case when v.expires_at > now() then true end
from (select * from postrider.attempt a )"
         + std::string{which} + R"( offset 0) a
left join lateral (
  select r.scheduled_as from postrider.replayed r
  where r.event = a.event and r.endpoint = a.endpoint
    and r.delivery = a.delivery offset 0) s on true
join postrider.endpoint e on e.id = a.endpoint and e.deleted_at is null
  and not exists (select from postrider.endpoint_health h
                  where h.endpoint = e.id and h.state = 'disabled')
join postrider.event_by_id(a.event) v on v.erased_at is null
  and (v.deliver_at > now()) is not true
  -- What a delivery row cannot hold is skipped, so that it fails no batch.
  and a.number < )"
         + highest + R"( and a.partition between 0 and 255
  and a.delivery between 1 and 281474976710655
on conflict do nothing
returning id, endpoint
), revoked as (
  update postrider.endpoint e
  set withdrawn = array(select unnest(e.withdrawn)
                        except select id from restored)
  where e.id = any(array(select endpoint from restored))
    and e.withdrawn && array(select id from restored)
)
select id from restored)";
}

} // namespace postrider::store
