#include "api/endpoints/filter_body.hpp"

namespace postrider::api {

std::optional<filter::compiled> read_filter(object_reader& body,
                                            faults& found) {
  const auto* value = body.present("filter");
  if (!value)
    return std::nullopt;
  if (value->kind != json_kind::string)
    return filter::compile(*value, body.at("filter"), found);
  const auto text = unescape(*value).value_or("");
  const auto parsed = read_json(text);
  if (const auto* error = std::get_if<json_fault>(&parsed)) {
    body.fail("filter", "bad_filter",
              "is not valid JSON at offset " + std::to_string(error->offset)
                  + ": " + std::string{error->what});
    return std::nullopt;
  }
  return filter::compile(std::get<json_value>(parsed), body.at("filter"),
                         found);
}

} // namespace postrider::api
