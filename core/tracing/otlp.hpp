#pragma once

#include "core/tracing/span.hpp"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace postrider::tracing {

/// The content of an `ExportTraceServiceRequest`. All text must be UTF-8.
struct export_request {
  std::span<const attribute> resource;
  std::string_view scope_name;
  std::string_view scope_version;
  std::span<const span> spans;
};

std::string to_otlp_protobuf(const export_request& request);
std::string to_otlp_json(const export_request& request);

/// The `rejected_spans` of an `ExportTraceServiceResponse` in either encoding;
/// 0 if the body has none.
std::uint64_t rejected_spans(std::string_view response);

} // namespace postrider::tracing
