#include "api/common/names.hpp"
#include "api/endpoints/access_body.hpp"
#include "api/endpoints/endpoint_answer.hpp"
#include "api/endpoints/profiles.hpp"
#include "api/endpoints/secret_body.hpp"
#include "api/portal/svix_rules.hpp"
#include "api/routes.hpp"
#include "api/svix/channel_filter.hpp"
#include "api/svix/endpoint_body.hpp"
#include "api/svix/parts.hpp"
#include "api/svix/query_reader.hpp"
#include "api/svix/views.hpp"
#include "core/destination.hpp"
#include "core/http/header_names.hpp"
#include "store/catalog/endpoints/current_key.hpp"
#include "store/catalog/older_node.hpp"

#include <algorithm>

namespace postrider::api::svix {

namespace {

problem contradictory_types() {
  return invalid_field("/eventTypes", "not_together",
                       "contradicts filterTypes: send only one of them");
}

/// Applies the default profile, and adds the channels to its filter.
faults complete_new_endpoint(endpoint_draft& draft,
                             const named_policies& policies) {
  auto& fields = draft.fields;
  // These stand for omitted fields, which a PUT resets.
  if (fields.rate == 0)
    fields.rate.reset();
  if (fields.description.value_or("").empty())
    fields.description.reset();
  faults found;
  apply_profile_or_default(fields, policies, found);
  check_authorization(fields, {}, found);
  if (draft.channels && !draft.channels->empty()) {
    fields.filter = with_channels(fields.filter.value_or(""), *draft.channels);
    if (!fields.filter)
      found.add("/channels", "bad_filter",
                "do not fit into the profile's filter");
  }
  return found;
}

void answer_visible(call& to, int status, const store::endpoint_row& row) {
  answer_json(to, status, render(show_endpoint, visible_in_svix(to.who, row)));
}

/// Not if they would override a profile or a custom header.
bool gets_svix_headers(const endpoint_fields& fields) {
  return !fields.profile
         && std::ranges::none_of(
             fields.headers.value_or(std::vector<header>{}),
             [](const header& one) {
               return same_header_name(one.name, "svix-id")
                      || same_header_name(one.name, "svix-timestamp")
                      || same_header_name(one.name, "svix-signature");
             });
}

auto store_new_endpoint(store::catalog& db, const std::string& app,
                        const endpoint_draft& draft) {
  const auto store_with = [&](const endpoint_fields& fields) {
    return make_endpoint(db, app, fields.uid.value_or(""), fields,
                         draft.key.value_or(make_secret()),
                         draft.disabled.value_or(false)
                             ? store::first_state::disabled
                             : store::first_state::enabled);
  };
  if (!gets_svix_headers(draft.fields))
    return store_with(draft.fields);
  try {
    auto fields = draft.fields;
    fields.signature = "v1 svix";
    return store_with(fields);
  } catch (const store::older_node_running&) {
    return store_with(draft.fields);
  }
}

void create(call& request, store::catalog& db, endpoint_draft draft) {
  if (draft.other_types)
    return answer(request, contradictory_types());
  if (const auto found =
          complete_new_endpoint(draft, request.on->options.policies);
      !found.empty())
    return answer(request, invalid_body(found));
  if (auto refused = refuse_svix_draft(request, draft))
    return answer(request, *std::move(refused));
  auto made = store_new_endpoint(db, std::string{request.parameter}, draft);
  if (auto* refused = std::get_if<problem>(&made))
    return answer(request, std::move(*refused));
  const auto& row = std::get<0>(made);
  if (!row)
    return answer(request, no_tenant());
  request.on->engine.changed();
  answer_visible(request, 201, *row);
}

/// A PUT to an unknown name, which becomes the uid.
void create_named(call& request, store::catalog& db, endpoint_draft draft) {
  const std::string name{request.below[0]};
  if (!is_id(name) || (name.starts_with("ep_") && parse_endpoint_id(name)))
    return answer(request, no_endpoint());
  if (draft.fields.uid.value_or(name) != name)
    return answer(
        request,
        invalid_field("/uid", "not_together",
                      "must match the path when the endpoint is created"));
  draft.fields.uid = name;
  create(request, db, draft);
}

void change(call& request, store::catalog& db, const store::endpoint_row& was,
            endpoint_draft draft) {
  // A program that knows only `filterTypes` sends `eventTypes` back unchanged.
  if (draft.other_types && *draft.other_types != was.types)
    return answer(request, contradictory_types());
  if (const auto& uid = draft.fields.uid)
    if (const auto other = store::find_endpoint_by_uid(db, was.tenant, *uid);
        other && other->id != was.id)
      return answer(request,
                    problem{409,
                            "uid_taken",
                            "another endpoint of this application has this uid",
                            {{"/uid", "uid_taken", "is already in use"}}});
  if (auto refused = draft.rate.contradiction(was.rate, was.updated_at))
    return answer(request, *std::move(refused));
  draft.fields.rate = draft.rate.changed_from(was.rate);
  std::optional<std::int64_t> expected;
  // Svix clients cannot see `auth`: to them, it was a part of the old URL.
  if (was.auth_from_url && draft.fields.url && !draft.fields.auth
      && !same_origin(*draft.fields.url, was.url)) {
    draft.fields.auth.emplace();
    expected = was.version;
  }
  if (draft.channels && *draft.channels != channels_of(was.filter)) {
    draft.fields.filter = with_channels(was.filter, *draft.channels);
    if (!draft.fields.filter)
      return answer(request,
                    invalid_field("/channels", "bad_filter",
                                  "do not fit into the endpoint's filter"));
    expected = was.version;
  }
  faults found;
  check_authorization(draft.fields, was, found);
  check_token_url(draft.fields, was, request.on->options.guard, found);
  if (!found.empty())
    return answer(request, invalid_body(found));
  if (auto refused = restrict_svix_change(request, draft, was))
    return answer(request, *std::move(refused));
  if (request.who.portal)
    expected = was.version;
  auto row = store::change_endpoint(db, was.id, draft.fields, expected);
  if (row && draft.key)
    store::replace_current_key(db, was.id, *draft.key, std::chrono::seconds{0});
  if (row && draft.disabled
      && *draft.disabled != (was.health.state == health_state::disabled))
    row =
        store::operate_endpoint(db, was.id,
                                *draft.disabled ? store::health_action::disable
                                                : store::health_action::enable,
                                "", std::nullopt);
  if (!row)
    return answer(request, no_endpoint());
  request.on->engine.changed();
  answer_visible(request, 200, *row);
}

template <body_use use>
void update_endpoint(call_ptr request) {
  const auto draft = read_endpoint(*request, use);
  if (!draft)
    return;
  ask_store(std::move(request), [=](call& of, store::catalog& db) {
    retry_on_conflict([&] {
      if (const auto row = endpoint_named(of, db, of.below[0]))
        change(of, db, *row, *draft);
      else if (use == body_use::replace)
        create_named(of, db, *draft);
      else
        answer(of, no_endpoint());
    });
  });
}

void post_endpoint(call_ptr request) {
  if (const auto draft = read_endpoint(*request, body_use::create))
    ask_store(std::move(request),
              [=](call& of, store::catalog& db) { create(of, db, *draft); });
}

void get_endpoints(call_ptr request) {
  query_reader query{*request, {"limit", "iterator", "order"}};
  const auto page = query.page("svix-endpoints", 1);
  if (query.refused())
    return;
  with_app(std::move(request), [=](call& of, auto& db, const auto& app) {
    const auto at = page_at(page);
    const auto found =
        page.descending
            ? store::list_endpoints(db, app.id, at)
            : store::list_oldest_endpoints(db, app.id, at.before, at.limit);
    answer_rows(of, page, found.rows, key_after(found.next),
                [&](json_writer& out, const store::endpoint_row& row) {
                  show_endpoint(out, visible_in_svix(of.who, row));
                });
  });
}

void get_endpoint(call_ptr request) {
  with_endpoint(std::move(request), [](call& of, auto&, const auto& row) {
    answer_visible(of, 200, row);
  });
}

void delete_endpoint(call_ptr request) {
  with_endpoint(std::move(request), [](call& of, auto& db, const auto& row) {
    if (!store::delete_endpoint(db, row.id))
      return answer(of, no_endpoint());
    of.on->engine.changed();
    answer_no_content(of);
  });
}

} // namespace

std::vector<route> endpoint_routes() {
  return {
      {"POST", "/api/v1/app/{app}/endpoint", post_endpoint, scope::manage,
       belongs::to_tenant},
      {"GET", "/api/v1/app/{app}/endpoint", get_endpoints, scope::read,
       belongs::to_tenant},
      {"GET", "/api/v1/app/{app}/endpoint/{endpoint}", get_endpoint,
       scope::read, belongs::to_tenant},
      {"PUT", "/api/v1/app/{app}/endpoint/{endpoint}",
       update_endpoint<body_use::replace>, scope::manage, belongs::to_tenant},
      {"PATCH", "/api/v1/app/{app}/endpoint/{endpoint}",
       update_endpoint<body_use::change>, scope::manage, belongs::to_tenant},
      {"DELETE", "/api/v1/app/{app}/endpoint/{endpoint}", delete_endpoint,
       scope::manage, belongs::to_tenant},
  };
}

} // namespace postrider::api::svix
