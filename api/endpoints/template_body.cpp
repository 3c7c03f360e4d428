#include "api/endpoints/template_body.hpp"

#include "core/destination.hpp"
#include "core/template/header_values.hpp"

namespace postrider::api {

std::optional<std::string> read_template(object_reader& body, faults& found) {
  const auto* value = body.present("template");
  if (!value)
    return std::nullopt;
  if (value->kind != json_kind::string)
    return templates::check(*value, body.at("template"), found);
  const auto text = unescape(*value).value_or("");
  const auto parsed = read_json(text);
  if (const auto* error = std::get_if<json_fault>(&parsed)) {
    body.fail("template", "bad_template",
              "is not valid JSON at offset " + std::to_string(error->offset)
                  + ": " + std::string{error->what});
    return std::nullopt;
  }
  return templates::check(std::get<json_value>(parsed), body.at("template"),
                          found);
}

void check_request_shape(const endpoint_fields& change,
                         const endpoint_values& current, faults& found) {
  if (change.method.value_or(current.method) != "POST"
      && kind_of_url(change.url.value_or(current.url)) != target_kind::http)
    found.add("/method", "not_together",
              "is for HTTP endpoints; this URL is a broker's");
  const auto text = change.request_template.value_or(current.request_template);
  if (!text.empty() && !change.batch.value_or(current.batch).empty())
    found.add("/template", "not_together",
              "cannot be combined with batch, since it describes one event");
  if (!templates::restore_credentials(text, current.request_template))
    found.add("/template/headers", "masked",
              "contains a masked placeholder; provide the actual value");
}

} // namespace postrider::api
