#include "api/svix/endpoint_body.hpp"

#include "api/common/header_body.hpp"
#include "api/common/names.hpp"
#include "api/endpoints/endpoint_fields.hpp"
#include "api/endpoints/secret_body.hpp"
#include "api/svix/parts.hpp"

#include <algorithm>

namespace postrider::api::svix {

namespace {

constexpr std::size_t most_types = 100;

const std::vector<std::string> endpoint_members{
    "url",      "uid",      "description", "filterTypes",
    "disabled", "headers",  "secret",      "rateLimit",
    "channels", "metadata", "version",     "throttleRate"};

std::optional<std::vector<std::string>> read_filter(object_reader& body,
                                                    faults& found) {
  const auto* value = body.find("filterTypes");
  if (!value || value->kind == json_kind::null)
    return std::nullopt;
  if (value->kind != json_kind::array) {
    body.wrong_type("filterTypes", "an array of event types");
    return std::nullopt;
  }
  const auto elements = elements_of(*value);
  if (elements.empty() || elements.size() > most_types)
    body.fail("filterTypes", "out_of_range",
              "must contain 1 to 100 event types, or be null for all types");
  std::vector<std::string> out;
  for (std::size_t i = 0; i < std::min(elements.size(), most_types); ++i) {
    const auto pointer = pointer_to(body.at("filterTypes"), std::to_string(i));
    auto text = plain_text(elements[i], 255, pointer, found);
    if (text && !is_type_pattern(*text))
      found.add(pointer, "bad_type",
                "must be dot-separated segments of A-Z a-z 0-9 _");
    else if (text)
      out.push_back(*std::move(text));
  }
  return out;
}

endpoint_draft read_members(object_reader& body, body_use use,
                            const api_options& options, faults& found) {
  endpoint_draft out;
  // `url` and `description` have the names that they have under `/v1`.
  out.fields = read_fields(body, options.guard, found);
  out.uid = body.text("uid").value_or("");
  body.check_id("uid", out.uid);
  if (use != body_use::change && !body.present("url"))
    body.fail("url", "required", "is missing");
  out.fields.types = read_filter(body, found);
  out.fields.rate = read_rate(body);
  out.disabled = body.flag("disabled");
  if (const auto* headers = body.present("headers")) {
    out.fields.headers = read_headers(*headers, body.at("headers"), found);
    refuse_prefix(*out.fields.headers, options.header_prefix, "/headers",
                  found);
  }
  out.key = read_secret(body);
  if (out.key && use != body_use::create)
    body.fail("secret", "immutable",
              "can only be changed with POST …/secret/rotate");
  refuse_unkept(body, {"metadata", "channels"});
  const auto by_default = [&](std::string_view name) {
    return use == body_use::change ? body.is_null(name) : !body.present(name);
  };
  if (by_default("description"))
    out.fields.description = "";
  if (by_default("filterTypes"))
    out.fields.types = {"*"};
  if (by_default("throttleRate") && by_default("rateLimit"))
    out.fields.rate = 0;
  if (by_default("disabled"))
    out.disabled = false;
  return out;
}

} // namespace

std::variant<endpoint_draft, problem> read_endpoint(const call& request,
                                                    body_use use) {
  if (auto refused = refuse_media_type(request, {"application/json"}))
    return *std::move(refused);
  return read_object(
      request, endpoint_members, [&](object_reader& body, faults& found) {
        return read_members(body, use, request.on->options, found);
      });
}

} // namespace postrider::api::svix
