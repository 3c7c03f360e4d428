#include "core/json/json_writer.hpp"
#include "core/tracing/otlp.hpp"

// OTLP/JSON has hexadecimal ids, numeric enums and 64-bit integers as strings.

namespace postrider::tracing {

namespace {

void write_key_values(api::json_writer& out, std::span<const attribute> all) {
  out.key("attributes").begin_array();
  for (const auto& [key, value] : all) {
    out.begin_object().key("key").string(key).key("value").begin_object();
    if (const auto* number = std::get_if<std::int64_t>(&value))
      out.key("intValue").string(std::to_string(*number));
    else
      out.key("stringValue").string(std::get<std::string>(value));
    out.end_object().end_object();
  }
  out.end_array();
}

api::json_writer& write_span_ids(api::json_writer& out,
                                 const trace_context& of) {
  out.key("traceId").string(to_hex(of.trace));
  return out.key("spanId").string(to_hex(of.span));
}

std::string unix_nanos(std::chrono::system_clock::time_point at) {
  return std::to_string(
      std::chrono::nanoseconds{at.time_since_epoch()}.count());
}

void write_span(api::json_writer& out, const span& from) {
  constexpr int status_error = 2;
  write_span_ids(out.begin_object(), from.context);
  if (from.parent != 0)
    out.key("parentSpanId").string(to_hex(from.parent));
  out.key("name").string(from.name);
  out.key("kind").number(static_cast<std::int64_t>(from.kind));
  out.key("startTimeUnixNano").string(unix_nanos(from.start));
  out.key("endTimeUnixNano").string(unix_nanos(from.end));
  write_key_values(out, from.attributes);
  if (from.link) {
    out.key("links").begin_array().begin_object();
    write_span_ids(out, *from.link).end_object().end_array();
  }
  if (from.failed) {
    out.key("status").begin_object();
    out.key("code").number(status_error).end_object();
  }
  out.end_object();
}

} // namespace

std::string to_otlp_json(const export_request& request) {
  api::json_writer out;
  out.begin_object().key("resourceSpans").begin_array().begin_object();
  write_key_values(out.key("resource").begin_object(), request.resource);
  out.end_object().key("scopeSpans").begin_array().begin_object();
  out.key("scope").begin_object().key("name").string(request.scope_name);
  out.key("version").string(request.scope_version).end_object();
  out.key("spans").begin_array();
  for (const auto& one : request.spans)
    write_span(out, one);
  out.end_array().end_object().end_array();
  return out.end_object().end_array().end_object().take();
}

} // namespace postrider::tracing
