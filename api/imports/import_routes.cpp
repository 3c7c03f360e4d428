#include "api/common/object_body.hpp"
#include "api/imports/import_body.hpp"
#include "api/imports/import_limits.hpp"
#include "api/routes.hpp"
#include "api/tenants/tenant_lifecycle.hpp"
#include "core/json/json_parts.hpp"
#include "core/svix_id.hpp"
#include "store/catalog/imports/svix_ids.hpp"

namespace postrider::api {

namespace {

const shape import_request_body{
    "Import",
    "",
    {{"items", list_of(import_item_body().schema()),
      "Up to 50, each with one of `endpoint`, `application` and `event_type`.",
      always},
     {"dry_run", a_flag, "Roll everything back."},
     {"update", a_flag, "Overwrite what exists with other settings."}}};

const shape import_response_body{
    "ImportResults",
    "",
    {{"results",
      list_of(object_of(
          {{"outcome",
            one_of({"created", "updated", "unchanged", "differs", "rejected"}),
            "", always},
           {"errors", list_of(a_text), "Why it was rejected."},
           {"differences", list_of(a_text), "What differs from the item."},
           {"omitted", list_of(a_text), "Settings that were not imported."},
           {"tenant", a_text, ""},
           {"tenant_created", a_flag, ""},
           {"secret_generated", a_flag, ""},
           {"held", a_flag, "It starts paused, since a setting is missing."},
           {"limits",
            list_of(object_of({{"key", a_text, "", always},
                               {"free", a_count, "", always},
                               {"detail", a_text, "", always}})),
            "In a dry run: a real run accepts `free` items with this `key`, "
            "and rejects later ones with `detail`."}})),
      "One for each item, in order.", always}}};

struct import_request {
  store::import_mode mode;
  std::vector<json_value> items; ///< views of the request's body
};

import_request read_import(object_reader& body, faults&) {
  import_request out{{body.flag("dry_run").value_or(false),
                      body.flag("update").value_or(false)},
                     {}};
  body.require("items");
  if (const auto* items = body.present("items")) {
    if (items->kind == json_kind::array)
      out.items = first_elements(items->text, max_import_items + 1);
    else
      body.wrong_type("items", "an array of objects");
  }
  if (out.items.size() > max_import_items)
    body.fail("items", "too_many", "must contain at most 50 items");
  return out;
}

void write_import_result(json_writer& out, const store::import_result& result,
                         bool dry_run) {
  const auto write_list = [&](const char* name, const auto& texts) {
    out.key(name).begin_array();
    for (const auto& text : texts)
      out.string(text);
    out.end_array();
  };
  if (!result.errors.empty()) {
    out.key("outcome").string("rejected");
    return write_list("errors", result.errors);
  }
  out.key("outcome").string(result.outcome);
  write_list("differences", result.differences);
  write_list("omitted", result.omitted);
  out.text_if("tenant", result.tenant);
  out.key("tenant_created").boolean(result.tenant_created);
  out.key("secret_generated").boolean(result.secret_generated);
  out.key("held").boolean(result.held);
  if (!dry_run)
    return;
  out.key("limits").begin_array();
  for (const auto& limit : result.limits) {
    out.begin_object().key("key").string(limit.key);
    out.key("free").number(limit.free);
    out.key("detail").string(limit.detail).end_object();
  }
  out.end_array();
}

void run_import(call& request, store::catalog& db,
                const import_request& asked) {
  std::vector<store::import_item> items;
  bool has_types = false;
  for (const auto& value : asked.items) {
    auto& what =
        items.emplace_back(read_import_item(value, request.on->options)).what;
    has_types |= std::holds_alternative<store::event_type_import>(what);
    if (auto* endpoint = std::get_if<store::endpoint_import>(&what);
        endpoint && is_svix_id("app_", endpoint->tenant))
      endpoint->tenant = store::tenant_of_application(db, endpoint->tenant)
                             .value_or(endpoint->tenant);
  }
  const bool dry_run = asked.mode.dry_run;
  if (!dry_run)
    for (const auto& id : store::deleted_tenants(db, items))
      if (auto refused = prepare_tenant_id(request, db, id))
        return answer(request, *std::move(refused));
  store::import_items(db, items, asked.mode);
  if (!dry_run)
    request.on->engine.changed();
  if (!dry_run && has_types)
    request.on->engine.ingest->types_changed();
  json_writer out;
  out.begin_object().key("results").begin_array();
  for (const auto& item : items) {
    write_import_result(out.begin_object(), item.result, dry_run);
    out.end_object();
  }
  answer_json(request, 200, std::move(out.end_array().end_object()));
}

void post_import(call_ptr request) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, *std::move(refused));
  auto asked = read_object(*request, import_request_body.names(), read_import);
  if (auto* refused = std::get_if<problem>(&asked))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request),
            [asked = std::get<import_request>(std::move(asked))](
                call& of, store::catalog& db) { run_import(of, db, asked); });
}

} // namespace

std::vector<route> import_routes() {
  return {
      {"POST", "/v1/imports", post_import, scope::manage, belongs::to_platform,
       operation{
           .id = "import_items",
           .summary = "Import endpoints, applications and event types",
           .about = "Safe to repeat. A rejected item does not affect the rest.",
           .body = &import_request_body,
           .body_restricts = true,
           .example =
               R"({"dry_run":true,"items":[{"endpoint":{"tenant":"acme",)"
               R"("id":"17","url":"https://shop.example/hooks","types":["*"]}}]})",
           .answer = &import_response_body,
           .refusals = {{409, "tenant_cleanup"}}}},
  };
}

} // namespace postrider::api
