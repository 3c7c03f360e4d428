#include "core/tracing/otlp.hpp"

// Field numbers are those of opentelemetry/proto/trace/v1/trace.proto and the
// files that it imports.

namespace postrider::tracing {

namespace {

class proto_message {
public:
  proto_message& number(unsigned field, std::uint64_t value) {
    varint(field << 3);
    varint(value);
    return *this;
  }
  proto_message& time(unsigned field,
                      std::chrono::system_clock::time_point at) {
    varint(field << 3 | 1);
    const auto value = static_cast<std::uint64_t>(
        std::chrono::nanoseconds{at.time_since_epoch()}.count());
    for (int shift = 0; shift < 64; shift += 8)
      out_ += static_cast<char>(value >> shift);
    return *this;
  }
  proto_message& bytes(unsigned field, std::string_view value) {
    varint(field << 3 | 2);
    varint(value.size());
    out_ += value;
    return *this;
  }
  proto_message& nested(unsigned field, const proto_message& value) {
    return bytes(field, value.out_);
  }

  const std::string& encoded() const { return out_; }

private:
  void varint(std::uint64_t value) {
    for (; value >= 0x80; value >>= 7)
      out_ += static_cast<char>(value | 0x80);
    out_ += static_cast<char>(value);
  }

  std::string out_;
};

std::string id_bytes(std::uint64_t value) {
  std::string out;
  for (int shift = 56; shift >= 0; shift -= 8)
    out += static_cast<char>(value >> shift);
  return out;
}

/// A `Link`, which is also how a `Span` starts.
proto_message proto_ids(const trace_context& of) {
  proto_message out;
  out.bytes(1, id_bytes(of.trace.high) + id_bytes(of.trace.low));
  out.bytes(2, id_bytes(of.span));
  return out;
}

void add_key_values(proto_message& to, unsigned field,
                    std::span<const attribute> all) {
  for (const auto& [key, value] : all) {
    proto_message any;
    if (const auto* number = std::get_if<std::int64_t>(&value))
      any.number(3, static_cast<std::uint64_t>(*number));
    else
      any.bytes(1, std::get<std::string>(value));
    to.nested(field, proto_message{}.bytes(1, key).nested(2, any));
  }
}

proto_message proto_span(const span& from) {
  constexpr unsigned status_error = 2;
  auto out = proto_ids(from.context);
  if (from.parent != 0)
    out.bytes(4, id_bytes(from.parent));
  out.bytes(5, from.name).number(6, static_cast<std::uint64_t>(from.kind));
  out.time(7, from.start).time(8, from.end);
  add_key_values(out, 9, from.attributes);
  if (from.link)
    out.nested(13, proto_ids(*from.link));
  if (from.failed)
    out.nested(15, proto_message{}.number(3, status_error));
  return out;
}

} // namespace

std::string to_otlp_protobuf(const export_request& request) {
  proto_message resource;
  add_key_values(resource, 1, request.resource);
  proto_message scope;
  scope.bytes(1, request.scope_name).bytes(2, request.scope_version);
  proto_message scope_spans;
  scope_spans.nested(1, scope);
  for (const auto& one : request.spans)
    scope_spans.nested(2, proto_span(one));
  proto_message resource_spans;
  resource_spans.nested(1, resource).nested(2, scope_spans);
  return proto_message{}.nested(1, resource_spans).encoded();
}

} // namespace postrider::tracing
