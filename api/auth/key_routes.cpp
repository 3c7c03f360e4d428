#include "api/auth/auth.hpp"
#include "api/auth/key_directory.hpp"
#include "api/common/list.hpp"
#include "api/common/names.hpp"
#include "api/common/object_body.hpp"
#include "api/routes.hpp"
#include "config/nearest.hpp"
#include "core/crypto/signature.hpp"
#include "core/text_encoding.hpp"
#include "store/catalog/access/api_keys.hpp"

namespace postrider::api {

namespace {

std::string scope_list() {
  std::vector<std::string_view> names;
  for (const auto one : all_scopes)
    names.push_back(to_string(one));
  return list_of(one_of(names));
}

const shape new_key_body{
    "NewApiKey",
    "",
    {{"name", free_text_up_to(255), "A label for the key's owner or purpose."},
     {"scopes", scope_list(),
      "`manage` includes `read`; `admin` includes all scopes.", always},
     {"tenant", an_own_id, "Restricts the key to this tenant."},
     {"expires_at", a_time, "If omitted, the key never expires."}}};

problem no_key() {
  return not_found("API key not found");
}

void write_key(json_writer& out, const store::api_key_row& row,
               std::string_view key = {}) {
  out.begin_object();
  out.key("id").string(api_key_public_id(row.id));
  out.text_if("key", key);
  out.text_if("name", row.name);
  out.key("scopes").begin_array();
  for (const auto& one : row.what.may.names())
    out.string(one);
  out.end_array();
  if (row.what.tenant)
    out.key("tenant").string(*row.what.tenant);
  out.key("created_at").string(to_rfc3339(row.created_at));
  if (row.expires_at)
    out.key("expires_at").string(to_rfc3339(*row.expires_at));
  out.end_object();
}

void write_listed_key(json_writer& out, const store::api_key_row& row) {
  write_key(out, row);
}

scopes read_scopes(object_reader& body, faults& found) {
  scopes out;
  const auto* value = body.find("scopes");
  if (!value || value->kind != json_kind::array) {
    body.fail("scopes", "required",
              "must be an array of ingest, read, manage, admin");
    return out;
  }
  std::vector<std::string> names;
  for (const auto one : all_scopes)
    names.emplace_back(to_string(one));
  std::size_t index = 0;
  for (const auto& element : elements_of(*value)) {
    const auto pointer = pointer_to(body.at("scopes"), std::to_string(index++));
    const auto text = plain_text(element, 255, pointer, found);
    if (!text)
      continue;
    if (const auto one = parse_scope(ascii_lower(trim_pasted(*text))))
      out.add(*one);
    else
      found.add(pointer, "unknown_scope",
                "must be ingest, read, manage or admin"
                    + config::did_you_mean(*text, names));
  }
  if (index == 0)
    body.fail("scopes", "out_of_range", "must contain at least one scope");
  return out;
}

std::optional<time_ms> read_expiry(object_reader& body) {
  const auto at = body.time("expires_at");
  if (at
      && *at <= std::chrono::floor<std::chrono::milliseconds>(
             std::chrono::system_clock::now()))
    body.fail("expires_at", "out_of_range", "must be in the future");
  return at;
}

std::variant<store::new_api_key, problem> read_key(const call& request) {
  return read_object(
      request, new_key_body.names(), [](object_reader& body, faults& found) {
        store::new_api_key out;
        out.name = body.free_text("name").value_or("");
        out.what.may = read_scopes(body, found);
        out.what.tenant = body.id("tenant");
        out.expires_at = read_expiry(body);
        body.check_id("tenant", out.what.tenant.value_or(""));
        if (out.what.tenant && out.what.may.allow(scope::admin))
          body.fail("scopes", "not_for_a_tenant",
                    "a tenant-scoped key cannot have the admin scope");
        return out;
      });
}

void create(call& request, store::catalog& db, store::new_api_key wanted) {
  const auto key = fresh_key();
  wanted.digest = sha256(key);
  std::optional<store::api_key_row> row;
  try {
    row = store::create_api_key(db, wanted);
  } catch (const store::quota_reached&) {
    throw;
  } catch (const store::error& error) {
    if (!error.is_expected_conflict())
      throw;
    return answer(request,
                  problem{409, "too_many_keys",
                          "reached the limit of "
                              + std::to_string(store::api_key_row::most)
                              + " API keys: delete unused keys"});
  }
  if (!row)
    return answer(request, unknown_tenant());
  request.on->keys->forget();
  json_writer out;
  write_key(out, *row, key);
  answer_json(request, 201, std::move(out),
              {{"Location", "/v1/api-keys/" + api_key_public_id(row->id)}});
}

void post_api_key(call_ptr request) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  auto wanted = read_key(*request);
  if (auto* refused = std::get_if<problem>(&wanted))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request),
            [wanted = std::get<store::new_api_key>(std::move(wanted))](
                call& of, store::catalog& db) { create(of, db, wanted); });
}

void get_api_keys(call_ptr request) {
  using tenant = std::optional<std::string>;
  answer_list(
      std::move(request), {"api-keys", 1},
      [](const query_values& query) -> std::variant<tenant, problem> {
        return query.find("tenant");
      },
      [](store::catalog& db, const tenant& of, const list_place& place) {
        auto found = store::list_api_keys(db, page_at(place), of);
        return list_page<store::api_key_row>{std::move(found.rows),
                                             key_after(found.next)};
      },
      write_listed_key);
}

void get_api_key(call_ptr request) {
  ask_store_by_id(std::move(request), parse_api_key_id, no_key,
                  [](call& of, store::catalog& db, const uuid& id) {
                    const auto row = store::find_api_key(db, id);
                    if (!row)
                      return answer(of, no_key());
                    answer_json(of, 200, render(write_listed_key, *row));
                  });
}

void delete_api_key(call_ptr request) {
  ask_store_by_id(std::move(request), parse_api_key_id, no_key,
                  [](call& of, store::catalog& db, const uuid& id) {
                    if (!store::delete_api_key(db, id))
                      return answer(of, no_key());
                    of.on->keys->forget();
                    answer(of, net::server_response{204, {}, {}});
                  });
}

const shape key_shown{
    "ApiKey",
    "",
    {{"id", id_of_kind("key"), "", always},
     {"key", a_text, "The secret key, returned only on creation."},
     {"name", a_text, ""},
     {"scopes", scope_list(), "", always},
     {"tenant", a_text, ""},
     {"created_at", a_time, "", always},
     {"expires_at", a_time, ""}}};

} // namespace

std::vector<route> key_routes() {
  return {
      {"POST", "/v1/api-keys", post_api_key, scope::admin, belongs::to_platform,
       operation{.id = "create_api_key",
                 .summary = "Create an API key",
                 .body = &new_key_body,
                 .body_restricts = true,
                 .example =
                     R"({"name":"shop","scopes":["ingest"],"tenant":"acme"})",
                 .statuses = {201},
                 .answer = &key_shown,
                 .refusals = {{409, "too_many_keys"},
                              {409, "tenant_quota"},
                              {422, "unknown_tenant"}}}},
      {"GET", "/v1/api-keys", get_api_keys, scope::admin, belongs::to_platform,
       operation{.id = "list_api_keys",
                 .summary = "List API keys, newest first",
                 .query = {{"tenant", an_own_id,
                            "Only keys restricted to this tenant."}},
                 .answer = &key_shown,
                 .page = true}},
      {"GET", "/v1/api-keys/{id}", get_api_key, scope::admin,
       belongs::to_platform,
       operation{.id = "get_api_key",
                 .summary = "Get an API key",
                 .answer = &key_shown}},
      {"DELETE", "/v1/api-keys/{id}", delete_api_key, scope::admin,
       belongs::to_platform,
       operation{.id = "delete_api_key",
                 .summary = "Delete an API key",
                 .about = "All nodes reject the key within 4 s.",
                 .statuses = {204}}},
  };
}

} // namespace postrider::api
