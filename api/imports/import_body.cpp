#include "api/imports/import_body.hpp"

#include "api/endpoints/endpoint_body.hpp"
#include "api/endpoints/endpoint_checks.hpp"
#include "api/endpoints/profiles.hpp"
#include "api/endpoints/secret_body.hpp"
#include "api/openapi/bodies.hpp"
#include "api/svix/app_draft.hpp"
#include "api/svix/channel_filter.hpp"
#include "api/svix/event_type.hpp"
#include "core/endpoint_field_table.hpp"
#include "core/svix_id.hpp"

namespace postrider::api {

namespace {

std::vector<std::string> fault_lines(const faults& found) {
  std::vector<std::string> out;
  out.reserve(found.listed().size());
  for (const auto& one : found.listed())
    out.push_back(one.pointer.empty()
                      ? one.detail
                      : one.pointer.substr(1) + ": " + one.detail);
  return out;
}

/// What `POST /v1/endpoints` would get. Null stands for the default. The secret
/// is left out, since it may have to fit a stored signature.
std::string creation_body(const object_reader& body,
                          std::string_view profile = {}) {
  json_writer out;
  out.begin_object().text_if("profile", profile);
  for (const auto& name : endpoint_body.names())
    if (const auto* value = body.present(name); value && name != "secret")
      out.key(name).raw(value->text);
  return out.end_object().take();
}

/// The fields that `body` mentions, with the values of a new endpoint.
endpoint_fields stated_fields(const object_reader& body,
                              const endpoint_fields& created) {
  endpoint_fields out;
  const auto state = [&](const endpoint_field& field, auto& stated,
                         const auto& value, const auto& initial) {
    if (field.required && !value)
      return;
    if (body.find(field.name)
        || (field.kind == text_kind::filter && body.find("channels")))
      stated = value.value_or(value_or_zero(initial));
  };
  for_each_endpoint_field(state, out, created, endpoint_values{});
  if (created.auth || body.find("auth"))
    out.auth = value_or_zero(created.auth);
  if (body.find("client_certificate"))
    out.certificate = value_or_zero(created.certificate);
  out.metadata = created.metadata;
  out.health_rules = created.health_rules;
  return out;
}

void read_svix_extras(object_reader& body, endpoint_fields& fields,
                      faults& found) {
  fields.metadata = svix::read_metadata(body, svix::body_use::change, found);
  const auto channels = svix::read_endpoint_channels(body, found);
  if (channels.empty() || !found.empty())
    return;
  fields.filter = svix::with_channels(fields.filter.value_or(""), channels);
  if (!fields.filter)
    body.fail("channels", "bad_filter", "do not fit into the filter");
}

store::endpoint_import read_imported_endpoint(const json_value& value,
                                              const api_options& options,
                                              faults& found) {
  static const auto names = [] {
    auto all = endpoint_body.names();
    all.insert(all.end(), {"id", "state", "metadata", "channels"});
    return all;
  }();
  object_reader body{value, names, found};
  auto draft = read_new_endpoint({json_kind::object, creation_body(body)},
                                 options, found);
  read_svix_extras(body, draft.fields, found);
  store::endpoint_import out;
  out.tenant = draft.tenant;
  const auto id = body.id("id");
  body.check_id("id", id.value_or(""));
  out.id = id.value_or(draft.uid);
  out.uid =
      draft.uid.empty() && !is_svix_id("ep_", out.id) ? out.id : draft.uid;
  out.stated = [value, &options, created = draft.fields,
                uid = out.uid](const std::string& profile) {
    faults unused;
    object_reader row{value, names, unused};
    auto fields = created;
    // Its own profile fills in the empty fields, never the default profile.
    if (!row.present("profile") && fields.profile.value_or("") != profile) {
      const auto text = creation_body(row, profile.empty() ? "none" : profile);
      faults ignored;
      fields =
          read_new_endpoint({json_kind::object, text}, options, ignored).fields;
      read_svix_extras(row, fields, unused);
    }
    auto stated = stated_fields(row, fields);
    if (!uid.empty() || row.find("uid"))
      stated.uid = uid;
    return stated;
  };
  out.fields = std::move(draft.fields);
  out.secret = read_any_secret(body);
  out.state = body.keyword("state").value_or("");
  if (!out.state.empty() && out.state != "enabled" && out.state != "paused"
      && out.state != "disabled")
    body.fail("state", "unknown_value", "must be enabled, paused or disabled");
  out.check_change = [&options](const store::endpoint_row& row,
                                endpoint_fields& change) {
    faults errors;
    apply_profile_change(change, row, options.policies, errors);
    check_changed_endpoint(change, row, options.guard, errors);
    return fault_lines(errors);
  };
  return out;
}

store::application_import read_imported_app(const json_value& value,
                                            faults& found) {
  object_reader body{value, svix::app_fields, found};
  const auto id = body.token("id").value_or("");
  if (!is_svix_id("app_", id)) {
    body.fail("id", "bad_id", "must be app_ and 27 letters or digits");
    return {};
  }
  auto rest = svix::split_object(value.text);
  rest.erase("id");
  const auto text = svix::join_object(rest);
  object_reader fields{{json_kind::object, text}, svix::app_fields, found};
  const auto app = svix::read_app(fields, svix::body_use::create, "", found);
  if (app.uid == store::operators_tenant)
    body.fail("uid", "bad_id", "is reserved for operational events");
  return {app.uid.empty() ? id : app.uid, id, app.fields.name.value_or(""),
          app.fields.rate > 0 ? app.fields.rate : std::nullopt,
          app.fields.metadata.value_or("{}")};
}

/// A type whose schemas cannot be compiled is imported without them.
store::event_type_import read_imported_type(const json_value& value,
                                            std::vector<std::string>& omitted,
                                            faults& found) {
  object_reader body{value, svix::type_field_names, found};
  auto name = svix::read_type_name(body, "name");
  auto fields = svix::read_type_fields(body, svix::body_use::replace, found);
  if (!found.empty())
    return {};
  faults in_schemas;
  svix::apply_type_fields({}, fields, in_schemas);
  if (!in_schemas.empty()) {
    fields.erase("schemas");
    omitted.push_back(fault_lines(in_schemas).front()
                      + "; the type is imported without its schemas");
  }
  return {std::move(name), [fields](const store::event_type_fields& stored) {
            faults errors;
            auto out = svix::apply_type_fields(stored, fields, errors);
            return errors.empty() ? std::optional{std::move(out)}
                                  : std::nullopt;
          }};
}

} // namespace

const shape& import_item_body() {
  constexpr const char* object = R"({"type":"object"})";
  static const shape item{
      "ImportItem",
      "",
      {{"endpoint", object,
        "The body of `POST /v1/endpoints`, and optionally its `id` at the "
        "origin, `state` (enabled, paused or disabled), `metadata` and "
        "`channels`. Its tenant is created if it is missing."},
       {"application", object, "An application as Svix lists it."},
       {"event_type", object, "An event type as Svix lists it."},
       {"hidden_headers", list_of(a_text),
        "Headers of the endpoint whose values are unknown. A new endpoint "
        "starts paused, and an existing one keeps its values."},
       {"only_headers", list_of(a_text),
        "If not empty, an existing endpoint keeps its headers of other names."},
       {"hold", a_flag,
        "Another setting is missing, so a new endpoint starts paused."}}};
  return item;
}

store::import_item read_import_item(const json_value& value,
                                    const api_options& options) {
  store::import_item out;
  if (value.kind != json_kind::object) {
    out.result.errors = {"the item must be an object"};
    return out;
  }
  faults found;
  object_reader body{value, import_item_body().names(), found};
  const auto* endpoint = svix::object_field(body, "endpoint");
  const auto* app = svix::object_field(body, "application");
  const auto* type = svix::object_field(body, "event_type");
  if (endpoint && !app && !type) {
    auto read = read_imported_endpoint(*endpoint, options, found);
    read.hidden_headers = svix::read_strings(body, "hidden_headers", found);
    read.only_headers = svix::read_strings(body, "only_headers", found);
    read.hold = body.flag("hold").value_or(false);
    out.what = std::move(read);
  } else if (app && !endpoint && !type) {
    out.what = read_imported_app(*app, found);
  } else if (type && !endpoint && !app) {
    out.what = read_imported_type(*type, out.result.omitted, found);
  } else {
    found.add("", "required",
              "give exactly one of endpoint, application and event_type");
  }
  out.result.errors = fault_lines(found);
  return out;
}

} // namespace postrider::api
