#include "api/common/object_body.hpp"
#include "api/routes.hpp"
#include "api/sources/source_views.hpp"
#include "api/sources/webhook_body.hpp"
#include "api/sources/webhook_directory.hpp"
#include "core/names.hpp"
#include "sources/webhook/rejection_log.hpp"
#include "sources/webhook/reply.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

problem problem_of_conflict(const store::webhook_source_conflict& conflict) {
  using cause = store::webhook_source_conflict::cause;
  if (conflict.why == cause::unknown_tenant)
    return unknown_tenant();
  if (conflict.why == cause::id_taken)
    return {409, "source_id_taken",
            "this id is or was used by another source; choose another"};
  return invalid_field("/secret", "required",
                       "is required for a new source or provider");
}

void store_webhook_source(call& request, store::catalog& db,
                          const store::webhook_source_definition& wanted) {
  try {
    const auto [row, is_new] = store::put_webhook_source(db, wanted);
    request.on->webhooks->invalidate();
    std::vector<header> headers;
    if (is_new)
      headers.push_back({"Location", "/v1/sources/" + row.id});
    json_writer out;
    const auto& node = request.on->options;
    write_webhook_source(
        out, row, node,
        webhook_source_warnings(row.settings, node.max_incoming_body));
    answer_json(request, is_new ? 201 : 200, std::move(out),
                std::move(headers));
  } catch (const store::webhook_source_conflict& conflict) {
    answer(request, problem_of_conflict(conflict));
  }
}

void put_source(call_ptr request) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  if (!is_id(request->parameter))
    return answer(*request, invalid_field("/id", "bad_id", id_rule));
  auto read = read_object(*request, webhook_source_body().names(),
                          [&](object_reader& body, faults& found) {
                            if (!request->who.tenant)
                              body.require("tenant");
                            body.require_unchanged("id", request->parameter);
                            return read_webhook_source(body, found);
                          });
  if (auto* refused = std::get_if<problem>(&read))
    return answer(*request, std::move(*refused));
  auto wanted = std::get<0>(std::move(read));
  wanted.id = request->parameter;
  if (wanted.tenant.empty())
    wanted.tenant = request->who.tenant.value_or("");
  if (auto refused = refuse_tenant(*request, wanted.tenant))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request),
            [wanted = std::move(wanted)](call& of, store::catalog& db) {
              store_webhook_source(of, db, wanted);
            });
}

void write_rejection(json_writer& out, const store::webhook_rejection& row,
                     webhook::provider from) {
  out.begin_object();
  out.key("reason").string(row.reason);
  const auto& known = webhook::rejection_texts;
  if (const auto* text =
          std::ranges::find(known, row.reason, &webhook::rejection_text::name);
      text != known.end())
    out.key("detail").string(webhook::rejection_detail(
        from, static_cast<webhook::rejection>(text - known.begin())));
  out.key("count").number(row.count);
  out.key("at").string(to_rfc3339(row.at));
  out.key("address").string(row.address);
  out.key("request_id").string(row.request_id);
  out.end_object();
}

void get_source_rejections(call_ptr request) {
  const auto from = std::make_shared<webhook::provider>();
  answer_source_list(
      std::move(request), "source-rejections",
      [from](call& of, store::catalog& db, const list_place& place)
          -> std::optional<list_page<store::webhook_rejection>> {
        const std::string id{of.parameter};
        const auto source = find_any_source(of, db);
        if (!source)
          return std::nullopt;
        if (const auto* row = std::get_if<store::webhook_source_row>(&*source))
          if (const auto settings = parse_stored_settings(row->settings))
            *from = settings->from;
        of.on->rejections->flush(db);
        return page_from(store::list_webhook_rejections(
                             db, id, page_at(place).before, place.limit + 1),
                         place.limit,
                         [](const auto& row) { return key_after(row.number); });
      },
      [from](json_writer& out, const store::webhook_rejection& row) {
        write_rejection(out, row, *from);
      });
}

std::string rejection_reasons() {
  std::vector<std::string_view> names;
  names.reserve(webhook::rejection_texts.size());
  for (const auto& text : webhook::rejection_texts)
    names.push_back(text.name);
  return one_of(names);
}

const shape rejection_shown{
    "SourceRejection",
    "Requests that one node rejected for one reason within about a second. The "
    "time, address and request id are those of the last one.",
    {{"reason", rejection_reasons(), "", always},
     {"detail", a_text, ""},
     {"count", a_count, "", always},
     {"at", a_time, "", always},
     {"address", a_text, "", always},
     {"request_id", a_text, "", always}}};

} // namespace

std::vector<route> webhook_routes() {
  return {
      {"PUT", "/v1/sources/{id}", put_source, scope::manage, belongs::to_filter,
       operation{.id = "put_source",
                 .summary = "Create or replace a webhook source",
                 .about = "Opens `POST /in/{id}`, where the provider's "
                          "signature takes the place of an API key.",
                 .body = &webhook_source_body(),
                 .example = R"({"tenant":"acme","provider":"github",)"
                            R"("secret":"the webhook's secret"})",
                 .statuses = {200, 201},
                 .answer = &source_shown(),
                 .refusals = {{409, "source_id_taken"},
                              {409, "tenant_quota"},
                              {409, "upgrade_in_progress"},
                              {422, "unknown_tenant"}}}},
      {"GET", "/v1/sources/{id}/rejections", get_source_rejections, scope::read,
       belongs::to_filter,
       operation{.id = "list_source_rejections",
                 .summary = "List a webhook source's recent rejections, newest "
                            "first",
                 .answer = &rejection_shown,
                 .page = true}},
  };
}

} // namespace postrider::api
