#include "targets/encoding_cost.hpp"

#include "core/http/gunzip.hpp"
#include "core/http/header_size.hpp"
#include "core/template/evaluator.hpp"
#include "core/template/output_estimate.hpp"
#include "targets/format.hpp"
#include "targets/http/batch.hpp"

#include <algorithm>

namespace postrider::targets {

namespace {

std::size_t signing_work(const endpoint& to, std::size_t body_size) {
  if (!to.extras)
    return to.keys.size() * body_size;
  // Ed25519 hashes the body twice, with SHA-512.
  constexpr std::size_t ed25519_passes = 4;
  constexpr std::size_t ed25519_work = 32 << 10;
  const auto& extras = *to.extras;
  return to.keys.size() * (1 + extras.scheme.headers.size()) * body_size
         + extras.asymmetric.size()
               * (ed25519_work + ed25519_passes * body_size);
}

std::size_t size_when_inflated(const event_content& event, std::size_t size) {
  constexpr std::size_t max_deflate_ratio = 1032;
  return std::ranges::any_of(event.headers, declares_gzip)
             ? std::clamp(max_inflated_size, size, size * max_deflate_ratio)
             : size;
}

/// Of the values besides the payload that a template can read.
std::size_t longest_value(const event_content& event) {
  constexpr std::size_t id_size = 64;
  auto size = std::max({id_size, event.type.size(), event.key.size(),
                        event.correlation_id.size(), event.producer.size(),
                        event.ordering_key.size()});
  for (const auto& field : event.headers)
    size = std::max(size, field.value.size());
  return size;
}

} // namespace

encoding_cost cost_of(const endpoint& to, const event_content& event,
                      std::size_t payload_size) {
  using templates::max_escape_growth;
  const auto headers =
      size_of_headers(to.headers) + size_of_headers(event.headers);
  encoding_cost cost{.work = headers};
  auto body = payload_size;
  if (const auto* from = to.compiled_template.get()) {
    const auto input = size_when_inflated(event, payload_size);
    body = templates::estimate_output(*from, input, longest_value(event));
    if (!from->body && from->set.empty())
      body += payload_size;
    cost.work += 2 * (input + body);
    cost.memory =
        std::min(max_escape_growth * body, templates::max_output_bytes(input));
  }
  if (!is_raw(to) || is_batched(to)) {
    cost.work += 2 * body;
    cost.memory = max_escape_growth * std::max(cost.memory, payload_size);
  }
  cost.memory += headers;
  cost.work += signing_work(to, body);
  return cost;
}

encoding_cost batch_cost(const endpoint& to, std::size_t body_size) {
  // Its id is a hash of the body.
  return {body_size + size_of_headers(to.headers),
          body_size + signing_work(to, body_size)};
}

} // namespace postrider::targets
