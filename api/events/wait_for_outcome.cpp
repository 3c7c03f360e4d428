#include "api/events/wait_for_outcome.hpp"

#include "api/common/names.hpp"
#include "api/common/query.hpp"
#include "api/common/views.hpp"
#include "api/events/waiting_room.hpp"
#include "core/retry/retry.hpp"
#include "store/catalog/events/events.hpp"

#include <algorithm>
#include <limits>

namespace postrider::api {

namespace {

constexpr std::chrono::seconds longest_wait{60};
constexpr int most_shown = 250;

/// One call that waits. It is answered once, by whoever has it then.
struct waiting_call {
  call_ptr request;
  stored_event event;
  patience until;
  std::chrono::milliseconds pause{100}; ///< between looks for first attempts
  int looks_for_missing = 10;           ///< that are left
};
using waiting_ptr = std::shared_ptr<waiting_call>;

bool is_open(const store::delivery_row& row) {
  return row.state == delivery_state::queued
         || row.state == delivery_state::retrying
         || row.state == delivery_state::held
         || row.state == delivery_state::scheduled;
}

bool awaits_first_attempt(const store::delivery_row& row) {
  return row.attempts == 0
         && (row.state == delivery_state::queued
             || row.state == delivery_state::retrying);
}

/// The waiting room hears only of deliveries that end, so an attempt that will
/// be retried has to be looked for.
std::chrono::steady_clock::time_point next_look(waiting_call& one) {
  if (!one.until.immediate)
    return one.until.deadline;
  one.pause = std::min(one.pause * 2, std::chrono::milliseconds{1'000});
  return std::min(one.until.deadline,
                  std::chrono::steady_clock::now() + one.pause);
}

std::string_view word_for(const std::vector<store::delivery_row>& rows) {
  if (rows.empty())
    return "no_receiver";
  const auto all = std::ssize(rows);
  const auto brought =
      std::count_if(rows.begin(), rows.end(), [](const auto& row) {
        return row.state == delivery_state::succeeded;
      });
  if (std::any_of(rows.begin(), rows.end(), is_open))
    return "pending";
  return brought == all ? "succeeded" : brought == 0 ? "failed" : "partly";
}

void finish(waiting_call& one, std::string_view outcome,
            const std::vector<store::delivery_row>& rows) {
  auto& out = one.event.body;
  out.key("outcome").string(outcome);
  out.key("outcomes").begin_array();
  for (const auto& row : rows)
    write_delivery(out, row);
  out.end_array().end_object();
  one.request->on->room->leave(asker_of(*one.request).tenant);
  answer_json(*one.request, one.event.status, std::move(out),
              std::move(one.event.headers));
}

/// On Citus a read can miss a delivery that is changing state, and retention
/// can have dropped it. One whose deferred filter did not match is not missing:
/// its event no longer counts it.
bool lacks_deliveries(store::catalog& db, const stored_event& event,
                      const std::vector<store::delivery_row>& rows) {
  if (std::ssize(rows) >= std::min(event.deliveries, most_shown))
    return false;
  const auto now = store::find_event(db, event.id);
  return !now || std::ssize(rows) < now->deliveries;
}

void look(const waiting_ptr& one);

bool look_again(const waiting_ptr& one,
                std::chrono::steady_clock::time_point at) {
  return one->request->on->room->wait(
      one->event.id, std::numeric_limits<int>::max(), at, [one] { look(one); });
}

void look(const waiting_ptr& one) {
  one->request->on->engine.query(
      asker_of(*one->request),
      [one](store::catalog& db) {
        store::delivery_filter of;
        of.event = one->event.id;
        const auto rows = store::list_deliveries(db, of, {0, most_shown}).rows;
        // Another node has its outcome, or it was put back.
        const bool early =
            std::ranges::any_of(
                rows, one->until.immediate ? awaits_first_attempt : is_open)
            && std::chrono::steady_clock::now() < one->until.deadline;
        if (early && look_again(one, next_look(*one)))
          return;
        if (std::ranges::any_of(rows, is_open)
            || !lacks_deliveries(db, one->event, rows))
          return finish(*one, word_for(rows), rows);
        if (--one->looks_for_missing == 0
            || !look_again(one, std::chrono::steady_clock::now()
                                    + std::chrono::milliseconds{20}))
          finish(*one, "unknown", rows);
      },
      // It is stored all the same, and that is what the status says.
      [one](const store::error&) { finish(*one, "unknown", {}); });
}

} // namespace

std::variant<std::optional<patience>, problem> take_seat(const call& request) {
  auto query = read_query(request);
  if (auto* refused = std::get_if<problem>(&query))
    return std::move(*refused);
  const auto text = std::get<query_values>(query).find("wait");
  const auto immediate = parse_boolean(
      std::get<query_values>(query).find("immediate").value_or("false"));
  if (!immediate)
    return bad_query("immediate must be true or false");
  if (*immediate && !text)
    return bad_query("immediate needs wait, as in ?wait=10s&immediate=true");
  if (!text)
    return std::optional<patience>{};
  const auto span = parse_duration(*text, longest_wait);
  if (!span || span->count() <= 0)
    return bad_query(
        "wait must be a duration such as 500ms or 10s, at most 60s");
  if (!request.on->room->enter(asker_of(request).tenant))
    return try_again("overloaded",
                     "too many requests are waiting for outcomes: nothing was "
                     "stored; retry later or without wait");
  return std::optional{
      patience{std::chrono::steady_clock::now() + *span, *immediate}};
}

void wait_for_outcome(const call_ptr& request, stored_event event,
                      patience until) {
  request->body_reservation.reset(); // the body was freed before the commit
  const auto one = std::make_shared<waiting_call>(
      waiting_call{request, std::move(event), until});
  if (one->event.deliveries == 0)
    return finish(*one, "no_receiver", {});
  if (!request->on->room->wait(one->event.id, one->event.deliveries,
                               next_look(*one), [one] { look(one); }))
    look(one);
}

} // namespace postrider::api
