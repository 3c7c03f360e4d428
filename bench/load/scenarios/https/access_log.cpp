#include "bench/load/scenarios/https/access_log.hpp"

#include <algorithm>
#include <array>
#include <charconv>

namespace postrider::app {

namespace {

/// -1 unless the whole field is a number.
std::int64_t logged_number(std::string_view field) {
  std::int64_t value = -1;
  const auto* end = field.data() + field.size();
  return std::from_chars(field.data(), end, value).ptr == end ? value : -1;
}

} // namespace

void access_log::read(std::string_view bytes) {
  unread_ += bytes;
  std::size_t start = 0;
  for (auto end = unread_.find('\n'); end != std::string::npos;
       start = end + 1, end = unread_.find('\n', start))
    read_line(std::string_view{unread_}.substr(start, end - start));
  unread_.erase(0, start);
}

void access_log::read_line(std::string_view line) {
  std::array<std::string_view, 7> fields;
  for (auto& field : fields) {
    field = line.substr(0, line.find(' '));
    line.remove_prefix(std::min(line.size(), field.size() + 1));
  }
  const auto [path, sequence, attempt, status, requests, reused, protocol] =
      fields;
  if (requests == "1" && reused != "-") {
    ++tls_.handshakes;
    tls_.resumed += reused == "r" ? 1U : 0U;
  }
  tls_.http2_requests += protocol == "HTTP/2.0" ? 1U : 0U;
  constexpr std::string_view prefix = "/e/";
  const auto id = logged_number(sequence);
  if (!path.starts_with(prefix) || id <= base_) {
    ledger_.foreign();
    return;
  }
  ledger_.arrived({.endpoint = static_cast<std::size_t>(
                       logged_number(path.substr(prefix.size()))),
                   .number = static_cast<std::uint64_t>(id - base_),
                   .sequence = id,
                   .attempt = logged_number(attempt) > 0 ? 1 : 0,
                   .taken = status == "204"});
}

} // namespace postrider::app
