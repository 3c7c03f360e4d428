#include "api/deliveries/begin_operation.hpp"
#include "api/deliveries/retry_answers.hpp"
#include "api/portal/svix_rules.hpp"
#include "api/routes.hpp"
#include "api/svix/parts.hpp"
#include "api/svix/query_reader.hpp"
#include "api/svix/views.hpp"

#include <algorithm>

namespace postrider::api::svix {

namespace {

std::vector<delivery_state> states_of(message_status status) {
  using enum delivery_state;
  switch (status) {
  case message_status::success:
    return {succeeded};
  case message_status::pending:
    return {scheduled, queued, retrying, held};
  case message_status::fail:
    return {failed};
  case message_status::canceled:
    return {cancelled};
  case message_status::sending: // only the sending node knows
    break;
  }
  return {};
}

/// Merges one page per state, down to where all of them are complete.
store::delivery_page deliveries_with(store::catalog& db, message_status status,
                                     store::delivery_filter filter,
                                     const store::page& at) {
  store::delivery_page out;
  for (const auto state : states_of(status)) {
    filter.state = state;
    const auto part = store::list_deliveries(db, filter, at);
    out.rows.insert(out.rows.end(), part.rows.begin(), part.rows.end());
    out.next = std::max(out.next, part.next);
  }
  std::erase_if(out.rows,
                [&](const auto& row) { return row.id.id < out.next; });
  std::ranges::sort(out.rows, std::greater{},
                    [](const auto& row) { return row.id.id; });
  if (std::ssize(out.rows) > at.limit) {
    out.rows.resize(static_cast<std::size_t>(at.limit));
    out.next = out.rows.back().id.id;
  }
  return out;
}

void get_attempted_messages(call_ptr request) {
  query_reader query{*request,
                     {"limit", "iterator", "status", "event_types", "channel",
                      "after", "before", "with_content", "expanded_statuses"}};
  const auto page = query.page("svix-attempted-messages", 1);
  const auto status = query.status();
  const view_options view{query.flag("with_content", true),
                          query.flag("expanded_statuses", true)};
  store::delivery_filter filter;
  filter.replayed = false;
  filter.with_event = true;
  filter.type = query.event_types();
  filter.channel = query.channel();
  query.span("after", filter.since, "before", filter.until);
  if (query.refused())
    return;
  with_endpoint(std::move(request), [=](call& of, store::catalog& db,
                                        const auto& endpoint) mutable {
    filter.endpoint = endpoint.id;
    auto found = status ? deliveries_with(db, *status, filter, page_at(page))
                        : store::list_deliveries(db, filter, page_at(page));
    std::erase_if(found.rows, [](const auto& row) { return !row.brings; });
    const auto size_of = [](const auto& row) { return row.brings->size; };
    if (view.with_content && limit_content(found.rows, size_of))
      found.next = found.rows.back().id.id;
    answer_rows(of, page, found.rows, key_after(found.next),
                [&](json_writer& out, const store::delivery_row& row) {
                  show_attempted_message(
                      out, row,
                      payload_to_show(db, *row.brings, view.with_content),
                      view);
                });
  });
}

void get_destinations(call_ptr request) {
  query_reader query{*request, {"limit", "iterator"}};
  const auto page = query.page("svix-destinations", 1);
  if (query.refused())
    return;
  with_message(std::move(request), [=](call& of, auto& db, const auto& event) {
    store::delivery_filter filter;
    filter.event = event.id;
    filter.replayed = false;
    const auto found = store::list_deliveries(db, filter, page_at(page));
    answer_rows(of, page, found.rows, key_after(found.next),
                [&](json_writer& out, const store::delivery_row& row) {
                  if (const auto to = store::find_endpoint(db, row.endpoint))
                    show_destination(out, visible_in_svix(of.who, *to), row);
                });
  });
}

void resend(call& request, store::catalog& db, const store::event_row& event) {
  const auto endpoint = endpoint_named(request, db, request.below[1]);
  if (!endpoint)
    return answer(request, no_endpoint());
  if (auto refused = refuse_early(event))
    return answer(request, *std::move(refused));
  store::delivery_filter filter;
  filter.event = event.id;
  filter.endpoint = endpoint->id;
  const auto found = store::list_deliveries(db, filter, {.limit = 1}).rows;
  auto result = store::retry_answer::scheduled;
  if (!found.empty()) {
    // One that waits for its first attempt is on its way.
    if (found[0].state != delivery_state::queued
        && found[0].state != delivery_state::held
        && found[0].state != delivery_state::scheduled)
      result = store::retry_delivery(db, found[0].name(), true);
  } else if (event.erased_at) {
    result = store::retry_answer::event_dropped;
  } else if (endpoint->health.state == health_state::disabled) {
    result = store::retry_answer::endpoint_disabled;
  } else {
    store::replay_filter first;
    first.which = store::replay_choice::missing;
    first.tenant = event.tenant;
    first.endpoints = {endpoint->id};
    first.event = event.id;
    if (!begin_operation(request,
                         [&] { return store::start_replay(db, first, 1); }))
      return;
  }
  if (auto refused = refusal_of(result))
    return answer(request, *std::move(refused));
  request.on->engine.changed();
  json_writer out;
  out.begin_object().end_object();
  answer_json(request, 202, std::move(out));
}

void resend_message(call_ptr request) {
  with_message(std::move(request), resend);
}

} // namespace

std::vector<route> delivery_routes() {
  return {
      {"GET", "/api/v1/app/{app}/endpoint/{endpoint}/msg",
       get_attempted_messages, scope::read, belongs::to_tenant},
      {"GET", "/api/v1/app/{app}/msg/{msg}/endpoint", get_destinations,
       scope::read, belongs::to_tenant},
      {"POST", "/api/v1/app/{app}/msg/{msg}/endpoint/{endpoint}/resend",
       resend_message, scope::manage, belongs::to_tenant},
  };
}

} // namespace postrider::api::svix
