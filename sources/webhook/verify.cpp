#include "sources/webhook/verify.hpp"

#include "core/crypto/base64.hpp"
#include "core/crypto/ecdsa.hpp"
#include "core/crypto/hmac.hpp"
#include "core/crypto/signature.hpp"
#include "core/timestamp.hpp"
#include "sources/webhook/adyen.hpp"
#include "sources/webhook/credentials.hpp"
#include "sources/webhook/described_signature.hpp"
#include "sources/webhook/header_values.hpp"
#include "sources/webhook/twilio.hpp"

#include <algorithm>
#include <map>

namespace postrider::webhook {

namespace {

bool contains_mac(const std::vector<std::string>& macs,
                  std::string_view expected) {
  return std::ranges::any_of(macs, [&](const std::string& mac) {
    return equal_in_constant_time(mac, expected);
  });
}

/// A request's claim that one of `macs` is the HMAC of `prefix` and the body.
/// For the schemes that a `header_signature` cannot describe.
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
    return !macs.empty()
           && contains_mac(macs, hmac_with(algorithm, key, prefix, body));
  }
};

/// Only for the providers that `verify` has no case for, and GitLab.
const signature_scheme& provider_scheme(provider from) {
  const auto parse = [](std::string_view text) {
    auto out = std::get<signature_scheme>(parse_incoming_scheme(text));
    for (auto& how : out.headers)
      how.key = key_encoding::text; // `keys_of` has decoded the secret
    return out;
  };
  static const std::map<provider, signature_scheme> all{
      {provider::github, parse("github separator=,")},
      {provider::gitlab, parse("v1")},
      {provider::stripe, parse("stripe")},
      {provider::shopify, parse("shopify header=Shopify-Hmac-Sha256 base64")},
      {provider::square, parse("header=X-Square-HmacSha256-Signature base64 "
                               "signed=${url}${body}")},
      {provider::meta, parse("github")},
      {provider::slack, parse("slack separator=,")},
      {provider::standard, parse("v1 svix")}};
  return all.at(from);
}

std::optional<std::chrono::sys_seconds>
signed_time(const received_signature& found) {
  const auto text = found.values[found.how->time_field];
  if (found.how->time_field != signature_field::sent_at)
    return parse_unix_time(text);
  if (const auto time = parse_time(text))
    return std::chrono::floor<std::chrono::seconds>(*time);
  return std::nullopt;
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
  const auto label = digest_names.at(static_cast<std::size_t>(out.algorithm));
  // A prefix such as `v1,` has the list's separator in it.
  const auto& tag = source.signature_prefix;
  const char separator = tag.find(',') == tag.npos ? ',' : ' ';
  for (auto mac : tagged_values(out.signature_header, separator, tag)) {
    if (auto rest = mac; same_header_name(trim(take_until(rest, '=')), label))
      mac = trim(rest);
    out.add(decode_hex(mac));
    out.add(decode_base64(mac));
  }
  return out;
}

/// A source that is set up for an HMAC of the body also accepts the header
/// `t=TIME,v1=HEX`, which signs `TIME.BODY`.
std::optional<claim> stamped_claim(const settings& source, const request& in) {
  claim out{in.find(source.signature_header)};
  auto list = out.signature_header;
  if (list.starts_with(source.signature_prefix + "t="))
    list.remove_prefix(source.signature_prefix.size());
  const auto times = tagged_values(list, ',', "t=");
  if (times.empty() || source.signed_content != "{body}")
    return std::nullopt;
  out.algorithm = source.algorithm;
  out.timestamp = times.front();
  out.prefix = std::string{times.front()} + '.';
  for (const auto mac : tagged_values(list, ',', "v1="))
    out.add(decode_hex(mac));
  return out;
}

/// HubSpot signs the URL with these characters decoded.
std::string hubspot_url(std::string_view url) {
  constexpr std::string_view decoded = ":/?@!$'()*,;";
  std::string out;
  for (; !url.empty(); url.remove_prefix(1)) {
    const auto byte =
        url.front() == '%' ? decode_hex(url.substr(1, 2)) : std::nullopt;
    if (byte && byte->size() == 1 && decoded.find(*byte) != decoded.npos) {
      out += *byte;
      url.remove_prefix(2);
    } else {
      out += url.front();
    }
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
    return check_time(parse_unix_time(*what.timestamp));
  }

  std::optional<rejection>
  check_time(std::optional<std::chrono::sys_seconds> sent) const {
    if (!sent || std::chrono::abs(now - *sent) > source.tolerance)
      return rejection::stale_timestamp;
    return std::nullopt;
  }

  bool is_signed(const received_signature& found) const {
    const auto& how = *found.how;
    const auto is_signed_for = [&](std::string_view url) {
      auto values = found.values;
      values[signature_field::url] = url;
      return std::ranges::any_of(keys, [&](const std::string& secret) {
        const auto key = how.key_of(secret);
        return key && contains_mac(found.macs, how.mac(*key, values));
      });
    };
    if (!how.content.has(signature_field::url))
      return is_signed_for({});
    return std::ranges::any_of(twilio_urls(in, source.public_url),
                               is_signed_for);
  }

  std::optional<rejection> check(const signature_scheme& scheme) const {
    const auto found = read_signature(scheme, in);
    if (!found)
      return rejection::missing_signature;
    if (found->macs.empty() || !is_signed(*found))
      return rejection::bad_signature;
    if (!found->how->content.has(found->how->time_field))
      return std::nullopt;
    return check_time(signed_time(*found));
  }

  std::optional<rejection> check_configured() const {
    const auto result = check(configured_claim(source, in));
    if (result == rejection::bad_signature)
      if (const auto stamped = stamped_claim(source, in))
        return check(*stamped);
    return result;
  }

  /// A hook can have a secret token, a signing token or both.
  std::optional<rejection> check_gitlab() const {
    const auto token = in.find("x-gitlab-token");
    if (is_one_of_secrets(token, keys))
      return std::nullopt;
    const auto result = check(provider_scheme(provider::gitlab));
    return result == rejection::missing_signature && !token.empty()
               ? rejection::bad_signature
               : result;
  }

  std::optional<rejection> check_twilio() const {
    claim what{in.find("x-twilio-signature")};
    if (what.signature_header.empty())
      return rejection::missing_signature;
    const auto algorithm = twilio_digest(in);
    if (!algorithm)
      return rejection::bad_signature;
    what.algorithm = *algorithm;
    what.add(decode_base64(what.signature_header));
    if (const auto parameters = twilio_parameters(in))
      for (auto& url : twilio_urls(in, source.public_url)) {
        what.prefix = std::move(url);
        if (is_signed(what, *parameters))
          return std::nullopt;
      }
    return rejection::bad_signature;
  }

  /// Only version 3. The older ones come beside it, and sign no time.
  std::optional<rejection> check_hubspot() const {
    claim what{in.find("x-hubspot-signature-v3")};
    if (what.signature_header.empty())
      return rejection::missing_signature;
    what.add(decode_base64(what.signature_header));
    const auto time = in.find("x-hubspot-request-timestamp");
    const auto rest = std::string{in.body}.append(time);
    for (const auto& url : twilio_urls(in, source.public_url)) {
      what.prefix = std::string{in.method} + hubspot_url(url);
      if (is_signed(what, rest))
        return check_time(parse_unix_time(time));
    }
    return rejection::bad_signature;
  }

  /// Platform webhooks sign the body, and standard ones each of their items.
  std::optional<rejection> check_adyen() const {
    if (claim whole{in.find("hmacsignature")};
        !whole.signature_header.empty()) {
      whole.add(decode_base64(whole.signature_header));
      return check(whole);
    }
    const auto items = adyen_items(in);
    if (items.empty() || items.front().signature.empty())
      return rejection::missing_signature;
    for (const auto& item : items) {
      claim what{item.signature};
      what.add(decode_base64(item.signature));
      if (!is_signed(what, item.signed_text))
        return rejection::bad_signature;
    }
    return std::nullopt;
  }

  /// Its SDKs do not check the time, which a retry may keep.
  std::optional<rejection> check_sendgrid() const {
    const auto given = in.find("x-twilio-email-event-webhook-signature");
    if (given.empty())
      return rejection::missing_signature;
    const auto signature = decode_base64(given).value_or("");
    const auto time = in.find("x-twilio-email-event-webhook-timestamp");
    // Digits only, or the start of a body could be moved into the header.
    if (parse_unix_time(time))
      for (const auto& key : keys)
        if (verify_ecdsa(key, time, in.body, signature))
          return std::nullopt;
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
  case provider::gitlab:
    return with.check_gitlab();
  case provider::twilio:
    return with.check_twilio();
  case provider::hubspot:
    return with.check_hubspot();
  case provider::adyen:
    return with.check_adyen();
  case provider::sendgrid:
    return with.check_sendgrid();
  case provider::basic:
  case provider::token:
    return check_credentials(source, keys, in);
  case provider::hmac:
    return source.scheme.headers.empty() ? with.check_configured()
                                         : with.check(source.scheme);
  default:
    return with.check(provider_scheme(source.from));
  }
}

} // namespace postrider::webhook
