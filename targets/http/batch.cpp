#include "targets/http/batch.hpp"

#include "core/crypto/base64.hpp"
#include "targets/format.hpp"
#include "targets/http/wire.hpp"

#include <utility>

namespace postrider::targets {

namespace {

std::string as_array(std::span<const std::string_view> items) {
  std::size_t size = 1;
  for (const auto item : items)
    size += item.size() + 1;
  std::string out;
  out.reserve(size);
  for (const auto item : items)
    out.append(out.empty() ? "[" : ",").append(item);
  out += ']';
  return out;
}

std::string batch_id(std::string_view body) {
  return "bat_" + encode_hex(sha256(body).substr(0, 16));
}

} // namespace

message encode_batch(const attempt_context& first,
                     std::span<const std::string_view> items,
                     const wire_options& options) {
  auto body = std::make_shared<const std::string>(as_array(items));
  auto headers = batch_headers(first, batch_id(*body), *body, options);
  headers.add(options.header_prefix, "Batch-Size", std::ssize(items));
  return {std::move(headers), std::move(body)};
}

} // namespace postrider::targets
