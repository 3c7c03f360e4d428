// Whatever the OTEL_* variables hold, the settings are bounded and can be sent.
// The input is lines of NAME=value, and also a traceparent and a response.
#include "config/tracing.hpp"
#include "core/http/header_lines.hpp"
#include "core/tracing/otlp.hpp"
#include "core/utf8.hpp"
#include "tests/fuzz/pieces.hpp"

#include <sstream>

using namespace postrider;
using fuzz::always;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto text = fuzz::text_of(data, size);
  tracing::rejected_spans(text);
  if (const auto context = tracing::parse_traceparent(text))
    always(to_traceparent(*context).substr(2) == text.substr(2),
           "a traceparent is written as it was read");
  config::environment variables;
  std::istringstream lines{std::string{text}};
  for (std::string name, value;
       std::getline(lines, name, '=') && std::getline(lines, value);)
    variables["OTEL_" + name] = value;
  std::vector<config::fault> warnings;
  const auto read = config::read_tracing(variables, warnings);
  for (const auto& one : warnings)
    always(variables.contains(one.where), "a warning names its variable");
  if (!read)
    return 0;
  always(read->endpoint.target.starts_with('/'), "the target is a path");
  for (const auto& field : read->headers)
    always(header_lines{field}.fault().empty(), "headers can be sent");
  for (const auto& [key, value] : read->resource)
    always(find_invalid_utf8(key + value) == std::string::npos, "UTF-8");
  always(read->sampler.ratio >= 0 && read->sampler.ratio <= 1, "a ratio");
  const auto& limits = read->batching;
  always(limits.batch_size >= 1 && limits.batch_size <= limits.queue_size
             && limits.queue_size <= 262'144,
         "a batch fits the bounded queue");
  for (const auto time :
       {limits.delay, read->request_timeout, read->export_timeout})
    always(time.count() > 0 && time.count() <= 600'000, "bounded times");
  return 0;
}
