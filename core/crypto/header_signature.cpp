#include "core/crypto/header_signature.hpp"

#include "core/crypto/base64.hpp"
#include "core/timestamp.hpp"

#include <algorithm>

namespace postrider {

namespace {

std::string encode_mac(mac_encoding encoding, std::string_view mac) {
  using enum mac_encoding;
  auto out = encoding == hex || encoding == upper_hex ? encode_hex(mac)
                                                      : encode_base64(mac);
  if (encoding == upper_hex)
    for (auto& c : out)
      c = c >= 'a' ? static_cast<char>(c - 'a' + 'A') : c;
  if (encoding == base64url) {
    std::ranges::replace(out, '+', '-');
    std::ranges::replace(out, '/', '_');
    std::erase(out, '=');
  }
  return out;
}

std::optional<std::string> decode_either_base64(std::string_view text) {
  std::string standard{text};
  std::ranges::replace(standard, '-', '+');
  std::ranges::replace(standard, '_', '/');
  return decode_base64(standard);
}

} // namespace

bool header_signature::value_has(signature_field field) const {
  return std::ranges::any_of(
      entries, [field](const auto& entry) { return entry.has(field); });
}

std::optional<std::string>
header_signature::key_of(std::string_view secret) const {
  if (key == key_encoding::text)
    return std::string{secret};
  auto out = decode_whsec(secret);
  if (!out)
    out = key == key_encoding::hex      ? decode_hex(secret)
          : key == key_encoding::base64 ? decode_either_base64(secret)
                                        : std::string{secret};
  return out && !out->empty() ? out : std::nullopt;
}

std::string header_signature::time_text(std::chrono::sys_seconds now) const {
  if (time_field == signature_field::sent_at)
    return format_time(now);
  return std::to_string(
      now.time_since_epoch().count()
      * (time_field == signature_field::timestamp_ms ? 1000 : 1));
}

std::string header_signature::mac(std::string_view hmac_key,
                                  const signature_values& values) const {
  // A body at the end is not copied.
  auto rest = values;
  std::string_view body;
  if (const auto& last = content.parts.back();
      last.field == signature_field::body && last.text_after.empty())
    body.swap(rest[signature_field::body]);
  std::string head;
  content.append_to(head, rest);
  return hmac_with(algorithm, hmac_key, head, body);
}

std::optional<std::string>
header_signature::decode_mac(std::string_view text) const {
  if (encoding == mac_encoding::base64url)
    return decode_either_base64(text);
  return encoding == mac_encoding::base64 ? decode_base64(text)
                                          : decode_hex(text);
}

std::string header_signature::sign(std::span<const signing_key> secrets,
                                   std::chrono::sys_seconds now,
                                   signature_values values) const {
  std::vector<std::string> macs;
  for (std::size_t i = 0; i < secrets.size(); ++i) {
    const auto& secret = secrets[prefers_oldest ? secrets.size() - 1 - i : i];
    if (!secret.live(now))
      continue;
    const auto bytes = key == key_encoding::standard
                           ? std::string{secret.bytes()}
                           : key_of(secret.text());
    if (!bytes)
      continue;
    macs.push_back(encode_mac(encoding, mac(*bytes, values)));
    if (separator.empty())
      break;
  }
  std::string out;
  for (const auto& entry : entries)
    for (const auto& one : macs) {
      if (!out.empty())
        out += separator;
      values[signature_field::signature] = one;
      entry.append_to(out, values);
      if (!entry.has(signature_field::signature))
        break;
    }
  return out;
}

} // namespace postrider
