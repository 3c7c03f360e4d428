#include "core/template/render.hpp"

#include "core/template/evaluator.hpp"
#include "core/template/set_fields.hpp"

#include <algorithm>

namespace postrider::templates {

namespace {

/// A field that is an object or an array is sent as JSON text.
void append_form(std::string& out, const element& body, evaluator& values) {
  for (const auto& field : body.items) {
    std::string text;
    if (field.kind == api::json_kind::string
            ? !values.append_text(text, field.text, escaping::none)
            : !values.append_json(text, field))
      continue;
    if (!out.empty())
      out += '&';
    append_escaped(out, field.name, escaping::url);
    out += '=';
    append_escaped(out, text, escaping::url);
  }
}

std::string render_body(const element& body, escaping syntax,
                        std::size_t payload_size, evaluator& values) {
  std::string out;
  // Bodies often repeat the payload; a small one must not pin much memory.
  out.reserve(std::min<std::size_t>(payload_size + 255, 4095));
  if (syntax == escaping::json)
    values.append_json(out, body);
  else if (body.kind == api::json_kind::object)
    append_form(out, body, values);
  else
    values.append_text(out, body.text, syntax);
  return out;
}

} // namespace

rendered render(const request_template& from, const inputs& in) {
  if (!from.defect.empty())
    return {{}, nullptr, from.defect};
  evaluator values{in};
  rendered out;
  out.headers.reserve(from.headers.size());
  for (const auto& field : from.headers) {
    std::string text;
    if (!values.append_text(text, field.text, escaping::header))
      continue;
    if (text.size() > max_header_value)
      values.fail("the header " + field.name + " exceeds 4096 bytes");
    out.headers.push_back({field.name, std::move(text)});
  }
  if (from.body)
    out.body = std::make_shared<const std::string>(
        render_body(*from.body, from.syntax, in.event.payload->size(), values));
  else if (!from.set.empty())
    out.body = std::make_shared<const std::string>(
        set_fields(in.event, from.set, values));
  else
    out.body = in.event.payload;
  if (const auto limit = max_output_bytes(in.event); out.body->size() > limit)
    values.fail("the body exceeds " + std::to_string(limit) + " bytes");
  if (!values.error().empty())
    return {{}, nullptr, values.error()};
  return out;
}

} // namespace postrider::templates
