#include "sources/webhook/verify.hpp"

#include "core/crypto/base64.hpp"
#include "core/crypto/hmac.hpp"
#include "core/crypto/signature.hpp"
#include "sources/webhook/header_values.hpp"
#include "sources/webhook/twilio.hpp"

#include <algorithm>

namespace postrider::webhook {

namespace {

/// A request's claim that one of `macs` is the HMAC of `prefix` and the body.
struct claim {
  std::string_view signature_header;
  std::vector<std::string> macs = {};
  std::string prefix = {};
  std::optional<std::string_view> timestamp = {};
  digest algorithm = digest::sha256;

  void add(std::optional<std::string> mac) {
    if (mac)
      macs.push_back(*std::move(mac));
  }

  bool is_signed_by(std::string_view key, std::string_view body) const {
    const auto is_claimed = [this](const auto& expected) {
      return std::ranges::any_of(macs, [&](const std::string& mac) {
        return equal_in_constant_time(mac, {expected.data(), expected.size()});
      });
    };
    if (macs.empty())
      return false;
    if (algorithm == digest::sha1)
      return is_claimed(hmac_sha1(key, prefix, body));
    if (algorithm == digest::sha512)
      return is_claimed(hmac_sha512(key, prefix, body));
    return is_claimed(hmac_sha256(key, prefix, body));
  }
};

claim github_claim(const request& in) {
  claim out{in.find("x-hub-signature-256")};
  for (const auto mac : tagged_values(out.signature_header, ',', "sha256="))
    out.add(decode_hex(mac));
  return out;
}

claim shopify_claim(const request& in) {
  claim out{in.find("x-shopify-hmac-sha256")};
  out.add(decode_base64(out.signature_header));
  return out;
}

claim stripe_claim(const request& in) {
  claim out{in.find("stripe-signature")};
  for (const auto mac : tagged_values(out.signature_header, ',', "v1="))
    out.add(decode_hex(mac));
  const auto times = tagged_values(out.signature_header, ',', "t=");
  out.timestamp = times.empty() ? "" : times.front();
  out.prefix.append(*out.timestamp).append(".");
  return out;
}

claim slack_claim(const request& in) {
  claim out{in.find("x-slack-signature")};
  for (const auto mac : tagged_values(out.signature_header, ',', "v0="))
    out.add(decode_hex(mac));
  out.timestamp = in.find("x-slack-request-timestamp");
  out.prefix.append("v0:").append(*out.timestamp).append(":");
  return out;
}

claim standard_claim(const request& in, const std::string& family) {
  claim out{in.find(family + "signature")};
  for (const auto mac : tagged_values(out.signature_header, ' ', "v1,"))
    out.add(decode_base64(mac));
  out.timestamp = in.find(family + "timestamp");
  out.prefix.append(in.find(family + "id")).append(".");
  out.prefix.append(*out.timestamp).append(".");
  return out;
}

/// Fills in the placeholders that come before `{body}`.
std::string signed_prefix(const settings& source, const request& in) {
  std::string out;
  std::string_view rest = source.signed_content;
  while (!rest.empty()) {
    out += take_until(rest, '{');
    const auto name = take_until(rest, '}');
    if (name == "timestamp")
      out += in.find(source.timestamp_header);
    else if (name == "id")
      out += in.find(source.id_header);
  }
  return out;
}

claim configured_claim(const settings& source, const request& in) {
  claim out{in.find(source.signature_header)};
  out.algorithm = source.algorithm;
  out.prefix = signed_prefix(source, in);
  if (!source.timestamp_header.empty())
    out.timestamp = in.find(source.timestamp_header);
  const auto label =
      std::string{digest_names.at(static_cast<std::size_t>(out.algorithm))}
      + '=';
  // A prefix such as `v1,` has the list's separator in it.
  const auto& tag = source.signature_prefix;
  const char separator = tag.find(',') == tag.npos ? ',' : ' ';
  for (auto mac : tagged_values(out.signature_header, separator, tag)) {
    if (mac.starts_with(label))
      mac.remove_prefix(label.size());
    out.add(decode_hex(mac));
    out.add(decode_base64(mac));
  }
  return out;
}

struct verifier {
  const settings& source;
  std::span<const std::string> keys;
  const request& in;
  std::chrono::sys_seconds now;

  bool is_signed(const claim& what, std::string_view body) const {
    return std::ranges::any_of(keys, [&](const std::string& key) {
      return what.is_signed_by(key, body);
    });
  }

  std::optional<rejection> check(const claim& what) const {
    if (what.signature_header.empty())
      return rejection::missing_signature;
    if (!is_signed(what, in.body))
      return rejection::bad_signature;
    if (!what.timestamp)
      return std::nullopt;
    const auto sent = parse_unix_time(*what.timestamp);
    if (!sent || std::chrono::abs(now - *sent) > source.tolerance)
      return rejection::stale_timestamp;
    return std::nullopt;
  }

  std::optional<rejection> check_standard() const {
    const bool is_svix = in.find("webhook-signature").empty();
    return check(standard_claim(in, is_svix ? "svix-" : "webhook-"));
  }

  /// A hook can have a secret token, a signing token or both.
  std::optional<rejection> check_gitlab() const {
    const auto token = in.find("x-gitlab-token");
    // Comparing hashes hides the secret's length too.
    const auto is_token = [given = sha256(token)](const std::string& key) {
      return equal_in_constant_time(given, sha256(key));
    };
    if (!token.empty() && std::ranges::any_of(keys, is_token))
      return std::nullopt;
    const auto result = check(standard_claim(in, "webhook-"));
    return result == rejection::missing_signature && !token.empty()
               ? rejection::bad_signature
               : result;
  }

  std::optional<rejection> check_twilio() const {
    claim what{in.find("x-twilio-signature")};
    if (what.signature_header.empty())
      return rejection::missing_signature;
    what.algorithm = digest::sha1;
    what.add(decode_base64(what.signature_header));
    if (const auto parameters = twilio_parameters(in))
      for (auto& url : twilio_urls(in, source.public_url)) {
        what.prefix = std::move(url);
        if (is_signed(what, *parameters))
          return std::nullopt;
      }
    return rejection::bad_signature;
  }
};

} // namespace

std::optional<rejection> verify(const settings& source,
                                std::span<const std::string> keys,
                                const request& in,
                                std::chrono::sys_seconds now) {
  const verifier with{source, keys, in, now};
  switch (source.from) {
  case provider::github:
    return with.check(github_claim(in));
  case provider::gitlab:
    return with.check_gitlab();
  case provider::stripe:
    return with.check(stripe_claim(in));
  case provider::shopify:
    return with.check(shopify_claim(in));
  case provider::slack:
    return with.check(slack_claim(in));
  case provider::twilio:
    return with.check_twilio();
  case provider::standard:
    return with.check_standard();
  case provider::hmac:
    return with.check(configured_claim(source, in));
  }
  return rejection::bad_signature;
}

} // namespace postrider::webhook
