#include "api/common/list.hpp"
#include "api/common/names.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

std::variant<store::audit_filter, problem>
read_filter(const query_values& query) {
  store::audit_filter filter;
  if (const auto actor = query.find("actor"))
    filter.actor = ascii_lower(*actor);
  if (const auto action = query.find("action"))
    filter.action = ascii_lower(*action);
  filter.object = query.find("object");
  filter.tenant = query.find("tenant");
  if (auto refused = read_span(query, filter.since, filter.until))
    return *std::move(refused);
  return filter;
}

list_page<store::audit_row> find_entries(store::catalog& db,
                                         const store::audit_filter& filter,
                                         const list_place& place) {
  std::optional<store::audit_key> before;
  if (const auto key = numbers_of(place.key, 2))
    before = {(*key)[0], (*key)[1]};
  auto found = store::list_audit_log(db, filter, before, place.limit);
  list_page<store::audit_row> page{std::move(found.rows), {}};
  if (found.next)
    page.next = key_of({found.next->at, found.next->id});
  return page;
}

void write_values(json_writer& out, std::string_view name,
                  std::string_view json) {
  out.key(name);
  json.empty() ? out.null() : out.raw(json);
}

void write_entry(json_writer& out, const store::audit_row& row) {
  out.begin_object();
  out.key("at").string(to_rfc3339(row.at));
  out.key("actor").string(row.actor);
  out.text_if("name", row.name);
  out.text_if("address", row.address);
  out.text_if("request", row.request);
  out.key("action").string(row.action);
  out.text_if("object", row.object);
  out.text_if("tenant", row.tenant);
  write_values(out, "before", row.before);
  write_values(out, "after", row.after);
  out.end_object();
}

void get_audit_log(call_ptr request) {
  answer_list(std::move(request), {"audit-log", 2}, read_filter, find_entries,
              write_entry);
}

constexpr const char* some_values = R"({"type":["object","null"]})";

const shape entry_shown{
    "AuditEntry",
    "A record of a change, written in the same transaction as the change.",
    {{"at", a_time, "", always},
     {"actor", a_text,
      "An API key id, a portal link id, `configuration` for the API key set in "
      "the "
      "configuration, `config_file`, `node`, `command_line` or `sql`.",
      always},
     {"name", a_text, "Name of the API key, or the database user for `sql`."},
     {"address", a_text, ""},
     {"request", a_text, "The request's `X-Request-Id`."},
     {"action", a_text, "The action, such as `endpoint.changed`.", always},
     {"object", a_text, "Id of the changed resource."},
     {"tenant", a_text, ""},
     {"before", some_values,
      "Previous values of the changed fields, excluding secrets.", always},
     {"after", some_values, "", always}}};

} // namespace

std::vector<route> audit_routes() {
  return {
      {"GET", "/v1/audit-log", get_audit_log, scope::admin,
       belongs::to_platform,
       operation{.id = "list_audit_log",
                 .summary = "List audit log entries, newest first",
                 .query = {{"actor", a_text, ""},
                           {"action", a_text, ""},
                           {"object", a_text, ""},
                           {"tenant", a_text, ""},
                           {"since", a_time, ""},
                           {"until", a_time, ""}},
                 .answer = &entry_shown,
                 .page = true}},
  };
}

} // namespace postrider::api
