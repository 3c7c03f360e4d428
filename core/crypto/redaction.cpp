#include "core/crypto/redaction.hpp"

#include "core/http/header_names.hpp"
#include "core/text/escapes.hpp"

#include <algorithm>
#include <bitset>
#include <utility>

namespace postrider {

namespace {

constexpr std::size_t shortest = 4;
constexpr std::size_t shortest_fragment = 16;
constexpr std::size_t shortest_cookie = 8;

std::size_t shared_length(std::string_view a, std::string_view b) {
  return static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
}

/// How many bytes at the front of `text` are to be masked.
std::size_t secret_length(std::string_view text,
                          const std::vector<std::string_view>& sorted) {
  // The neighbours in sorted order share the most with it.
  auto next = std::ranges::upper_bound(sorted, text);
  auto shared = next == sorted.end() ? 0 : shared_length(text, *next);
  if (next != sorted.begin())
    shared = std::max(shared, shared_length(text, next[-1]));
  if (shared >= shortest && shared == text.size())
    return shared;
  // The rest of a fragment's word may belong to a secret that begins alike, as
  // JWTs do, and that a later call could no longer find.
  if (shared >= shortest_fragment
      && !std::ranges::binary_search(sorted, text.substr(0, shared)))
    return std::min(text.find_first_of(" \t\r\n\"',;<>", shared), text.size());
  for (; shared >= shortest; --shared)
    if (std::ranges::binary_search(sorted, text.substr(0, shared)))
      return shared;
  return 0;
}

using byte_range = std::pair<std::size_t, std::size_t>;

std::vector<byte_range>
find_secrets(std::string_view text,
             const std::vector<std::string_view>& sorted) {
  std::bitset<256> first_bytes;
  for (const auto secret : sorted)
    first_bytes.set(static_cast<unsigned char>(secret.front()));
  std::vector<byte_range> out;
  for (std::size_t at = 0; at < text.size();) {
    const auto length = first_bytes[static_cast<unsigned char>(text[at])]
                            ? secret_length(text.substr(at), sorted)
                            : 0;
    if (length > 0)
      out.emplace_back(at, at + length);
    at += std::max<std::size_t>(length, 1);
  }
  return out;
}

} // namespace

void redact(std::string& text, std::vector<std::string_view> secrets) {
  std::erase_if(secrets, [](auto secret) { return secret.size() < shortest; });
  if (secrets.empty() || text.size() < shortest)
    return;
  std::ranges::sort(secrets);
  auto found = find_secrets(text, secrets);
  if (const auto plain = decode_escapes(text))
    for (const auto& [from, to] : find_secrets(plain->text, secrets))
      found.emplace_back(plain->offsets[from], plain->offsets[to]);
  if (found.empty())
    return;
  std::ranges::sort(found);
  std::string out;
  std::size_t done = 0;
  for (const auto& [from, to] : found) {
    if (from >= done)
      out.append(text, done, from - done).append(masked_value);
    done = std::max(done, to);
  }
  out.append(text, done);
  text = std::move(out);
}

void redact(std::string& text, std::string_view secret) {
  redact(text, std::vector{secret});
}

std::vector<std::string_view> secret_parts(std::string_view value) {
  std::vector out{value};
  if (const auto space = value.rfind(' '); space != value.npos)
    out.push_back(value.substr(space + 1));
  while (!value.empty()) {
    const auto pair = value.substr(0, value.find(';'));
    value.remove_prefix(std::min(pair.size() + 1, value.size()));
    if (const auto equals = pair.find('=');
        equals != pair.npos && pair.size() - equals > shortest_cookie)
      out.push_back(pair.substr(equals + 1));
  }
  return out;
}

} // namespace postrider
