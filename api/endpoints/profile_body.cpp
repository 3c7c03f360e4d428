#include "api/endpoints/profile_body.hpp"

#include "api/common/header_body.hpp"
#include "api/endpoints/batch_body.hpp"
#include "api/endpoints/endpoint_fields.hpp"
#include "api/endpoints/template_body.hpp"
#include "api/openapi/bodies.hpp"
#include "core/http/header_names.hpp"
#include "core/template/header_values.hpp"

namespace postrider::api {

namespace {

void refuse_credential_headers(const endpoint_fields& fields, faults& found) {
  const auto refuse = [&](const std::string& at, const header& field) {
    found.add(pointer_to(at, field.name), "not_allowed",
              "is a credential by its name, which a profile cannot hold; set "
              "it in each endpoint's `headers` or `auth`");
  };
  for (const auto& field : fields.headers.value_or(std::vector<header>{}))
    if (is_secret_header(field.name))
      refuse("/headers", field);
  for (const auto& field :
       templates::headers_of(fields.request_template.value_or("")))
    if (templates::holds_credential(field))
      refuse("/template/headers", field);
}

} // namespace

endpoint_fields read_profile(const json_value& object,
                             const named_policies& policies, faults& found) {
  object_reader body{object, endpoint_body.names(), found};
  const auto errors_before = found.count();
  for (const auto* name : {"tenant", "uid", "url", "secret", "auth",
                           "client_certificate", "profile"})
    if (body.find(name))
      body.fail(name, "not_allowed",
                "cannot be part of a profile; set it on each endpoint");
  if (found.count() != errors_before)
    return {};
  auto fields = read_given_fields(body, address_guard{}, found, policies);
  if (const auto* headers = body.present("headers"))
    fields.headers = read_headers(*headers, body.at("headers"), found);
  refuse_credential_headers(fields, found);
  check_request_shape(fields, {}, found);
  check_batching(fields.batch.value_or(""), "", fields.format.value_or(""),
                 found);
  return fields;
}

} // namespace postrider::api
