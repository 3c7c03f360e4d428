#include "api/common/etag.hpp"
#include "api/common/header_body.hpp"
#include "api/common/list.hpp"
#include "api/common/views.hpp"
#include "api/endpoints/access_body.hpp"
#include "api/endpoints/batch_body.hpp"
#include "api/endpoints/broker_fields.hpp"
#include "api/endpoints/endpoint_answer.hpp"
#include "api/endpoints/endpoint_body.hpp"
#include "api/endpoints/endpoint_checks.hpp"
#include "api/endpoints/endpoint_query.hpp"
#include "api/endpoints/endpoint_schemas.hpp"
#include "api/endpoints/health_body.hpp"
#include "api/endpoints/profiles.hpp"
#include "api/endpoints/secret_body.hpp"
#include "api/endpoints/template_body.hpp"
#include "api/openapi/bodies.hpp"
#include "api/portal/endpoint_rules.hpp"
#include "api/problems/condition_view.hpp"
#include "api/routes.hpp"
#include "core/destination.hpp"

namespace postrider::api {

namespace {

constexpr std::string_view list_of_endpoints = "endpoints";

void answer_saved_endpoint(call& request, int status,
                           const store::endpoint_row& row,
                           std::string_view secret = {}) {
  answer_endpoint(request, status, row, secret,
                  endpoint_warnings(row.tenant, row.url, row.auth,
                                    request.on->options.grants));
}

void create(call& request, store::catalog& db, const endpoint_draft& draft) {
  auto made =
      make_endpoint(db, draft.tenant, draft.uid, draft.fields, *draft.key);
  if (auto* refused = std::get_if<problem>(&made))
    return answer(request, std::move(*refused));
  const auto& row = std::get<0>(made);
  if (!row)
    return answer(request, unknown_tenant());
  request.on->engine.changed();
  answer_saved_endpoint(request, 201, *row, draft.key->text());
}

void post_endpoint(call_ptr request) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  auto text = read_json(request->request.body);
  if (auto* fault = std::get_if<json_fault>(&text))
    return answer(*request, malformed_json(*fault));
  faults found;
  auto draft =
      read_new_endpoint(std::get<json_value>(text), request->on->options, found,
                        request->who.tenant.value_or(""));
  if (!found.empty())
    return answer(*request, invalid_body(found));
  if (auto refused = refuse_tenant(*request, draft.tenant))
    return answer(*request, std::move(*refused));
  if (request->who.portal) {
    auto refused = refuse_portal_members(std::get<json_value>(text));
    if (refused || (refused = refuse_portal_draft(draft)))
      return answer(*request, std::move(*refused));
  }
  if (!draft.key)
    draft.key = make_secret();
  ask_store(std::move(request),
            [draft = std::move(draft)](call& of, store::catalog& db) {
              create(of, db, draft);
            });
}

void get_endpoints(call_ptr request) {
  const auto who = request->who;
  answer_list(
      std::move(request), {list_of_endpoints, 1}, read_endpoint_filter,
      [](store::catalog& db, const store::endpoint_filter& by,
         const list_place& place) {
        auto found = store::list_matching_endpoints(db, by, page_at(place));
        return list_page<store::endpoint_row>{std::move(found.rows),
                                              key_after(found.next)};
      },
      [who](json_writer& out, const store::endpoint_row& row) {
        write_endpoint(out, visible_to(who, row), {}, audience_of(who));
      });
}

void get_endpoint(call_ptr request) {
  ask_store_by_id(std::move(request), parse_endpoint_id, no_endpoint,
                  [](call& of, store::catalog& db, const uuid& id) {
                    auto row = store::find_endpoint(db, id);
                    if (!row)
                      return answer(of, no_endpoint());
                    if (is_known(of, row->version))
                      return answer_unchanged(of, row->version);
                    answer_endpoint(of, 200, *row);
                  });
}

constexpr int most_rounds = 5;

problem too_many_headers() {
  return invalid_field("/headers", "too_many",
                       "must contain at most 50 headers");
}

/// What to write: `fields`, with the headers of the present row merged in and
/// the version they were read at.
struct change {
  endpoint_fields fields;
  std::optional<std::int64_t> expected;
};

std::variant<change, problem> plan(store::catalog& db, const uuid& id,
                                   const endpoint_patch& patch,
                                   std::optional<std::int64_t> wanted,
                                   bool by_portal, const api_options& options) {
  const auto& policies = options.policies;
  change result{patch.fields, wanted};
  const bool masks = has_masks(patch.fields);
  const bool profiled = patch.fields.profile || patch.fields.ordering;
  const bool reshaped = patch.fields.batch || patch.fields.method
                        || patch.fields.request_template;
  const bool redirected =
      patch.fields.url || patch.fields.target || patch.fields.auth;
  if (!by_portal && patch.headers.empty() && !masks && patch.echo.empty()
      && !profiled && !redirected && !reshaped && !patch.fields.format
      && !patch.fields.signature)
    return result;
  auto row = store::find_endpoint(db, id);
  if (!row)
    return no_endpoint();
  if (wanted && row->version != *wanted)
    return precondition_failed();
  faults found;
  check_read_only(patch, *row, found);
  if (patch.fields.target)
    result.fields.target = merged_target(row->target, patch);
  apply_profile_change(result.fields, *row, policies, found);
  if (!patch.batch.empty())
    result.fields.batch = read_batch_limits(
        {json_kind::object, patch.batch},
        parse_batch(row->batch).value_or(batch_limits{}), found);
  check_changed_endpoint(result.fields, *row, options.guard, found);
  if (!found.empty())
    return invalid_body(found);
  if (masks)
    if (auto refused = drop_masked(result.fields, *row))
      return *std::move(refused);
  if (!patch.headers.empty())
    result.fields.headers =
        merged(result.fields.headers.value_or(row->headers), patch);
  if (result.fields.headers && result.fields.headers->size() > most_headers)
    return too_many_headers();
  if (by_portal)
    if (auto refused =
            restrict_portal_patch(patch, result.fields, *row, policies))
      return *std::move(refused);
  // Concurrent changes of `ordering` alone need not conflict.
  if (by_portal || !patch.headers.empty() || masks || !patch.echo.empty()
      || patch.fields.profile || !row->profile.empty() || patch.fields.target
      || reshaped || !row->batch.empty()
      || kind_of_url(row->url) != target_kind::http)
    result.expected = row->version;
  return result;
}

void apply(call& request, store::catalog& db, const uuid& id,
           const endpoint_patch& patch, std::optional<std::int64_t> wanted) {
  if (const auto tenant = tenant_in_query(request))
    if (const auto row = store::find_endpoint(db, id);
        row && row->tenant != *tenant)
      return answer(request,
                    bad_query("`tenant` is not the endpoint's tenant"));
  for (int round = 0; round < most_rounds; ++round) {
    auto planned = plan(db, id, patch, wanted, request.who.portal.has_value(),
                        request.on->options);
    if (auto* refused = std::get_if<problem>(&planned))
      return answer(request, std::move(*refused));
    const auto& [fields, expected] = std::get<change>(planned);
    std::optional<store::endpoint_row> row;
    try {
      row = store::change_endpoint(db, id, fields, expected);
    } catch (const store::quota_reached&) {
      throw;
    } catch (const store::error& error) {
      if (!error.is_expected_conflict())
        throw;
      // Without If-Match, only our own merge has met another writer.
      if (wanted || !expected)
        return answer(request, precondition_failed());
      continue;
    }
    if (!row)
      return answer(request, no_endpoint());
    request.on->engine.changed();
    return answer_saved_endpoint(request, 200, *row);
  }
  answer(request,
         try_again(
             "overloaded",
             "the endpoint is being modified concurrently; retry the request"));
}

void patch_endpoint(call_ptr request) {
  if (auto refused = refuse_media_type(
          *request, {"application/merge-patch+json", "application/json"}))
    return answer(*request, std::move(*refused));
  auto id = parse_endpoint_id(request->parameter);
  if (!id)
    return answer(*request, no_endpoint());
  auto wanted = read_if_match(*request);
  if (auto* refused = std::get_if<problem>(&wanted))
    return answer(*request, std::move(*refused));
  auto text = read_json(request->request.body);
  if (auto* fault = std::get_if<json_fault>(&text))
    return answer(*request, malformed_json(*fault));
  faults found;
  auto patch = read_endpoint_patch(std::get<json_value>(text),
                                   request->on->options.guard, found,
                                   request->on->options.policies);
  refuse_prefix(merged({}, patch), request->on->options.header_prefix,
                "/headers", found);
  refuse_signature_under(request->on->options.header_prefix, patch.fields,
                         found);
  if (!found.empty())
    return answer(*request, invalid_body(found));
  if (request->who.portal)
    if (auto refused = refuse_portal_members(std::get<json_value>(text)))
      return answer(*request, std::move(*refused));
  ask_store(std::move(request),
            [id = *id, patch = std::move(patch),
             version = std::get<0>(wanted)](call& of, store::catalog& db) {
              apply(of, db, id, patch, version);
            });
}

void delete_endpoint(call_ptr request) {
  auto id = parse_endpoint_id(request->parameter);
  if (!id)
    return answer(*request, no_endpoint());
  change_guarded(std::move(request),
                 [id = *id](call& of, store::catalog& db,
                            std::optional<std::int64_t> version) {
                   if (!store::delete_endpoint(db, id, version))
                     return answer(of, no_endpoint());
                   of.on->engine.changed();
                   answer(of, net::server_response{204, {}, {}});
                 });
}

void delete_endpoint_when_drained(call_ptr request) {
  ask_store_by_id(std::move(request), parse_endpoint_id, no_endpoint,
                  [](call& of, store::catalog& db, const uuid& id) {
                    const auto row = store::delete_when_drained(db, id);
                    if (!row)
                      return answer(of, no_endpoint());
                    answer_endpoint(of, 202, *row);
                  });
}

} // namespace

std::vector<route> endpoint_routes() {
  return {
      {"POST", "/v1/endpoints", post_endpoint, scope::manage,
       belongs::to_filter,
       operation{.id = "create_endpoint",
                 .summary = "Create an endpoint",
                 .body = &endpoint_body,
                 .example =
                     R"({"tenant":"acme","url":"https://shop.example/hooks",)"
                     R"("types":["order.*"]})",
                 .statuses = {201},
                 .answer = &endpoint_shown,
                 .refusals = {{409, "uid_taken"},
                              {409, "tenant_quota"},
                              {409, "order_group_conflict"},
                              {409, "upgrade_in_progress"},
                              {422, "unknown_tenant"}}}},
      {"GET", "/v1/endpoints", get_endpoints, scope::read, belongs::to_filter,
       operation{.id = "list_endpoints",
                 .summary = "List endpoints, newest first",
                 .query = endpoint_filter_parameters(),
                 .answer = &endpoint_shown,
                 .page = true}},
      {"GET", "/v1/endpoints/{id}", get_endpoint, scope::read,
       belongs::to_endpoint,
       operation{.id = "get_endpoint",
                 .summary = "Get an endpoint",
                 .answer = &endpoint_shown,
                 .versioned = true}},
      {"PATCH", "/v1/endpoints/{id}", patch_endpoint, scope::manage,
       belongs::to_endpoint,
       operation{.id = "change_endpoint",
                 .summary = "Update an endpoint",
                 .body = &endpoint_change_body,
                 .example = R"({"types":["order.*","refund.*"],"rate":null})",
                 .answer = &endpoint_shown,
                 .versioned = true,
                 .refusals = {{409, "order_group_conflict"},
                              {409, "tenant_quota"},
                              {409, "upgrade_in_progress"},
                              {503, "overloaded"}}}},
      {"DELETE", "/v1/endpoints/{id}", delete_endpoint, scope::manage,
       belongs::to_endpoint,
       operation{.id = "delete_endpoint",
                 .summary = "Delete an endpoint",
                 .about = "Pending deliveries are recorded as cancelled.",
                 .statuses = {204},
                 .versioned = true}},
      {"POST", "/v1/endpoints/{id}/delete-when-drained",
       delete_endpoint_when_drained, scope::manage, belongs::to_endpoint,
       operation{.id = "delete_endpoint_when_drained",
                 .summary = "Delete an endpoint after its pending deliveries",
                 .about = "It gets no new events, and is deleted once every "
                          "delivery has finished, including retries.",
                 .statuses = {202},
                 .answer = &endpoint_shown}},
  };
}

} // namespace postrider::api
