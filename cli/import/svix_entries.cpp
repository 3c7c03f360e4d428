#include "cli/import/svix_entries.hpp"

#include "cli/client/json_text.hpp"
#include "cli/import/json_parts.hpp"
#include "core/http/header_names.hpp"
#include "core/json/json_writer.hpp"

#include <fmt/format.h>

namespace postrider::app {

namespace {

/// Tracks which of a row's fields have been used.
class svix_row {
public:
  /// Keeps views of `json`, which is an object.
  explicit svix_row(std::string_view json) {
    for (const auto& [name, value] :
         api::members_of({api::json_kind::object, json}))
      if (value.kind != api::json_kind::null && name != "createdAt"
          && name != "updatedAt" && name != "version")
        unused_.emplace(name, value.text);
  }

  /// The JSON of a field that older servers may call `former_name`.
  std::string_view take(const char* name, const char* former_name = "") {
    const auto field = unused_.extract(name);
    const auto former = unused_.extract(former_name);
    return field ? field.mapped() : former ? former.mapped() : "null";
  }

  std::string_view take_rate() {
    const auto rate = take("throttleRate", "rateLimit");
    return rate == "0" ? "null" : rate;
  }

  void copy(api::json_writer& out, std::initializer_list<const char*> names) {
    for (const auto* name : names)
      out.key(name).raw(take(name));
  }

  void name_unused(import_entry& entry) const {
    for (const auto& [name, json] : unused_)
      if (json != "false" && json != "[]" && json != "{}" && json != "\"\"")
        entry.omitted.push_back(name + ": has no counterpart in Postrider");
  }

private:
  std::map<std::string, std::string_view> unused_;
};

struct hosted_setting {
  const char* route;
  const char* field; ///< is true or has text if the setting is in use
  const char* advice;
};

constexpr hosted_setting hosted_settings[] = {
    {"/transformation", "enabled",
     "transformation: Postrider runs no scripts, so write it as a template"},
    {"/oauth-config", "enabled",
     "OAuth: Svix hides the credentials, so set auth"},
    {"/mtls-config", "enabled",
     "mutual TLS: Svix hides the key, so set client_certificate"},
    {"/ca", "cert", "custom CA: set ca_certificate"}};

/// Rejects the entry if the response failed.
std::string body_or_reject(svix_response response, std::string_view route,
                           import_entry& entry) {
  if (!response.error.empty())
    entry.errors.push_back(
        fmt::format("cannot read its {}: {}", route.substr(1), response.error));
  return std::move(response.body);
}

void write_svix_secret(api::json_writer& out, const std::string& key,
                       import_entry& entry) {
  if (key.empty() && entry.errors.empty())
    entry.errors.emplace_back("Svix's response has no secret");
  else if (key.starts_with("whpk"))
    entry.omitted.emplace_back("secret: Svix shows only the public key, so "
                               "rotate to the private key");
  else
    out.key("secret").string(key.find('_') == key.npos ? "whsec_" + key : key);
}

void write_svix_headers(api::json_writer& out, const std::string& response,
                        import_entry& entry) {
  const auto shown = json_part(response, "headers");
  if (shown.kind != api::json_kind::object) {
    if (entry.errors.empty())
      entry.errors.emplace_back("Svix's response has no headers");
    return;
  }
  const auto hidden = json_strings(response, "sensitive");
  out.key("headers").begin_object();
  for (const auto& [name, value] : api::members_of(shown)) {
    if (std::ranges::count(hidden, name) > 0)
      continue;
    if (const auto why = refuse_header({name, json_member(shown.text, name)}))
      entry.omitted.push_back(fmt::format("header {}: {}", name, *why));
    else
      out.key(name).raw(value.text);
  }
  out.end_object();
}

void name_if_listed(const svix_response& response, const char* list,
                    const std::string& setting, import_entry& entry) {
  if (!response.error.empty())
    entry.omitted.push_back(setting + ", if any: " + response.error);
  else if (!json_list(response.body, list).empty())
    entry.omitted.push_back(setting + ": cannot be imported");
}

} // namespace

import_entry svix_type_entry(svix_source& source, const std::string& row) {
  const auto name = json_member(row, "name");
  import_entry entry{"event_types", {"event type " + name}};
  svix_row fields{row};
  api::json_writer out;
  out.begin_object().key("event_type").begin_object();
  fields.copy(out, {"name", "description", "archived", "deprecated", "schemas",
                    "groupName", "featureFlag", "featureFlags"});
  entry.item = out.end_object().end_object().take();
  fields.name_unused(entry);
  name_if_listed(source.get_optional("/api/v1/event-type/" + path_segment(name),
                                     "/retry-schedule"),
                 "retrySchedule", "its retry schedule", entry);
  return entry;
}

import_entry svix_app_entry(svix_source& source, const std::string& row) {
  const auto id = json_member(row, "id");
  import_entry entry{"tenants", {"application " + id}};
  svix_row fields{row};
  api::json_writer out;
  out.begin_object().key("application").begin_object();
  fields.copy(out, {"id", "uid", "name", "metadata"});
  out.key("throttleRate").raw(fields.take_rate());
  entry.item = out.end_object().end_object().take();
  fields.name_unused(entry);
  name_if_listed(source.get_optional(svix_app_path(id), "/destination"), "data",
                 "its other destinations", entry);
  return entry;
}

import_entry svix_endpoint_entry(svix_source& source, const std::string& app,
                                 const std::string& tenant,
                                 const std::string& row) {
  const auto id = json_member(row, "id");
  const auto path = svix_app_path(app) + "/endpoint/" + path_segment(id);
  import_entry entry{"endpoints", svix_endpoint_place(tenant, id)};
  const auto fetch = [&](const char* route) {
    return body_or_reject(source.get(path + route), route, entry);
  };
  svix_row fields{row};
  api::json_writer out;
  out.begin_object().key("endpoint").begin_object();
  out.key("tenant").string(tenant).key("profile").string("svix");
  fields.copy(out, {"id", "uid", "url", "description", "channels", "metadata"});
  const auto types = fields.take("eventTypes", "filterTypes");
  out.key("types").raw(types == "null" ? R"(["*"])" : types);
  out.key("rate").raw(fields.take_rate());
  const bool disabled = fields.take("disabled") == "true";
  out.key("state").string(disabled ? "disabled" : "enabled");
  write_svix_secret(out, json_member(fetch("/secret"), "key"), entry);
  const auto headers = fetch("/headers");
  write_svix_headers(out, headers, entry);
  out.end_object();
  for (const auto& [route, field, advice] : hosted_settings) {
    const auto value = json_member(
        body_or_reject(source.get_optional(path, route), route, entry), field);
    if (!value.empty() && value != "false")
      entry.omitted.emplace_back(advice);
  }
  out.key("hidden_headers").raw(json_part(headers, "sensitive").text);
  out.key("hold").boolean(!entry.omitted.empty());
  entry.item = out.end_object().take();
  fields.name_unused(entry);
  return entry;
}

} // namespace postrider::app
