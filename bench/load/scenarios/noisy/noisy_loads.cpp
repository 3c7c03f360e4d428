#include "bench/load/scenarios/noisy/noisy_loads.hpp"

#include "bench/load/producer/payload.hpp"
#include "core/http/header.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

constexpr std::size_t largest_payload = 256 << 10;
constexpr std::size_t largest_request = 16 * largest_payload;
constexpr std::size_t settings_quota = 100 << 20;
constexpr const char* single_path = "/v1/events";
constexpr const char* batch_path = "/v1/events/batch";

std::string repeat_text(const std::string& text, std::size_t count,
                        const char* separator) {
  std::string all = text;
  for (std::size_t i = 1; i < count; ++i)
    all.append(separator).append(text);
  return all;
}

std::string event_with(const std::string& payload) {
  return fmt::format(R"({{"type":"noise","payload":{}}})", payload);
}

std::string batch_with(const std::string& payload, std::size_t events) {
  return fmt::format("[{}]", repeat_text(event_with(payload), events, ","));
}

/// The largest payload. It has just too few values for a filter's limit of
/// comparisons, beyond which the filter would not be evaluated.
std::string many_values() {
  const std::string item = R"({"name":"Blue cotton shirt, size M"})";
  const auto count = largest_payload / (item.size() + 1) - 1;
  return fmt::format(R"({{"items":[{}]}})", repeat_text(item, count, ","));
}

/// As many wildcards as a filter may have. None matches, so all are tried.
std::string costly_filter(std::size_t variant) {
  std::vector<std::string> patterns(32);
  for (std::size_t i = 0; i < patterns.size(); ++i)
    patterns[i] = fmt::format(R"({{"wildcard":"*{}*{}*{}*y*"}})", variant, i,
                              std::string(240, 'x'));
  return fmt::format(
      R"({{"filter":{{"payload":{{"items":{{"name":[{}]}}}}}}}})",
      fmt::join(patterns, ","));
}

/// As many as an event or an endpoint may have, each of the largest size.
std::string largest_headers() {
  std::vector<std::string> fields(most_headers);
  for (std::size_t i = 0; i < fields.size(); ++i)
    fields[i] =
        fmt::format(R"("x-{}":"{}")", i, std::string(max_header_value, 'y'));
  return fmt::format(R"("headers":{{{}}})", fmt::join(fields, ","));
}

/// Every second, enough to keep all of a tenant's attempts busy.
repeated_request keep_sending(const std::string& payload,
                              const noisy_sizes& sizes) {
  const auto events =
      std::clamp<std::size_t>(2'000 / sizes.endpoints, 1, sizes.batch);
  return {batch_path, batch_with(payload, events), 1, 1s};
}

noisy_load filters_load(const noisy_sizes& sizes) {
  // Different ones, since PostgreSQL caches 32 regular expressions.
  std::vector<std::string> filters(std::min<std::size_t>(sizes.endpoints, 32));
  for (std::size_t i = 0; i < filters.size(); ++i)
    filters[i] = costly_filter(i);
  return {.endpoints = sizes.endpoints,
          .fields = std::move(filters),
          .requests = {{single_path, event_with(many_values()), 4}}};
}

noisy_load fanout_load(const noisy_sizes& sizes) {
  return {.endpoints = sizes.endpoints,
          .requests = {{single_path, event_with("{}"), 4},
                       {batch_path, batch_with("{}", sizes.batch), 3}}};
}

noisy_load burst_load(const noisy_sizes& sizes) {
  // `api.queue_limit` is 20 full batches.
  const auto payload = payload_maker{1024}.make({});
  return {.nodes = 2,
          .requests = {{batch_path, batch_with(payload, sizes.batch), 24}}};
}

noisy_load tls_load(const noisy_sizes& sizes) {
  return {.endpoints = sizes.endpoints,
          .receiver = noisy_receiver::closing_tls,
          .requests = {keep_sending("{}", sizes)}};
}

noisy_load oversized_load(const noisy_sizes&) {
  const auto items = repeat_text("{}", (largest_request - 1) / 3, ",");
  return {.requests = {{batch_path, fmt::format("[{}]", items), 8}}};
}

noisy_load templates_load(const noisy_sizes& sizes) {
  // 256 placeholders expand 4 KiB to the 1 MiB that a body may have.
  const auto fields =
      fmt::format(R"({{"ordering":"none","timeout_seconds":60,)"
                  R"("template":{{"content_type":"text/plain","body":"{}"}}}})",
                  repeat_text("${payload}", 256, ""));
  const auto payload = fmt::format(R"("{}")", std::string(4096, 'y'));
  return {.endpoints = sizes.endpoints,
          .fields = {fields},
          .creator = noisy_caller::key,
          .receiver = noisy_receiver::hanging,
          .requests = {keep_sending(payload, sizes)}};
}

noisy_load search_load(const noisy_sizes&) {
  return {.tenants = 4,
          .history = batch_with(many_values(), 15),
          .sender = noisy_caller::portal,
          .requests = {{"/v1/events/search", costly_filter(0), 4}},
          .quiet_reads = true};
}

noisy_load incoming_load(const noisy_sizes&) {
  return {.sender = noisy_caller::provider,
          .requests = {{"/in/noisy", payload_maker{1 << 20}.make({}), 64}}};
}

noisy_load settings_load(const noisy_sizes& sizes) {
  // The stored form of each header is this much longer than its value.
  constexpr std::size_t overhead = 40;
  constexpr auto fitting =
      settings_quota / (most_headers * (max_header_value + overhead));
  return {.endpoints = std::min(sizes.endpoints, fitting),
          .fields = {fmt::format("{{{}}}", largest_headers())},
          .receiver = noisy_receiver::hanging,
          .requests = {{single_path, event_with("{}"), 1, 1s}},
          .skips_warm_up = true};
}

/// Each event goes to one endpoint, so that deliveries share no headers.
noisy_load headers_load(const noisy_sizes& sizes) {
  // Enough to fill a tenant's part of the prefetch buffer.
  noisy_load load{.endpoints = std::min<std::size_t>(sizes.endpoints, 400),
                  .fields = {},
                  .receiver = noisy_receiver::hanging};
  const auto headers = largest_headers();
  const auto batch_size =
      std::min(sizes.batch, largest_request / (headers.size() + 64));
  std::vector<std::string> events;
  for (std::size_t i = 0; i < load.endpoints; ++i) {
    load.fields.push_back(fmt::format(R"({{"types":["noise{}"]}})", i));
    events.push_back(
        fmt::format(R"({{"type":"noise{}","payload":{{}},{}}})", i, headers));
    if (events.size() < batch_size && i + 1 < load.endpoints)
      continue;
    load.requests.push_back(
        {batch_path, fmt::format("[{}]", fmt::join(events, ","))});
    events.clear();
  }
  return load;
}

constexpr std::pair<const char*, noisy_load (*)(const noisy_sizes&)>
    noisy_loads[] = {
        {"filters", filters_load},     {"fanout", fanout_load},
        {"burst", burst_load},         {"tls", tls_load},
        {"oversized", oversized_load}, {"templates", templates_load},
        {"search", search_load},       {"incoming", incoming_load},
        {"settings", settings_load},   {"headers", headers_load}};

} // namespace

std::vector<std::string> noisy_load_names() {
  std::vector<std::string> names;
  for (const auto& [name, describe] : noisy_loads)
    names.emplace_back(name);
  return names;
}

noisy_load describe_load(const std::string& name, const noisy_sizes& sizes) {
  for (const auto& [known, describe] : noisy_loads)
    if (name == known)
      return describe(sizes);
  throw std::invalid_argument{"no such load: " + name};
}

} // namespace postrider::app
