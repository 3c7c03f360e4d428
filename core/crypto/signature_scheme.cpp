#include "core/crypto/signature_scheme.hpp"

#include "core/crypto/base64.hpp"
#include "core/crypto/hmac.hpp"
#include "core/http/header.hpp"
#include "core/http/header_names.hpp"

#include <algorithm>
#include <set>

namespace postrider {

namespace {

constexpr std::size_t longest_prefix = 64;
constexpr std::string_view shop_header = "shopware-shop-signature";

/// What stands behind `name=`, if the word begins so.
std::optional<std::string_view> value_of(std::string_view word,
                                         std::string_view name) {
  if (!word.starts_with(name))
    return std::nullopt;
  return word.substr(name.size());
}

std::optional<std::string> name_header(std::string_view name,
                                       signature_scheme& into) {
  if (into.other)
    return "can have only one header= or shop";
  if (auto why = refuse_header({std::string{name}, ""}))
    return why;
  into.other.emplace().name = name;
  return std::nullopt;
}

/// A word that says more about the header; false when it is none.
bool read_detail(std::string_view word, header_signature& into) {
  using enum header_signature::stamp;
  if (word == "sha512")
    into.sha512 = true;
  else if (word == "base64")
    into.base64 = true;
  else if (word == "stamp=s")
    into.form = seconds;
  else if (word == "stamp=ms")
    into.form = milliseconds;
  else if (const auto prefix = value_of(word, "prefix="))
    into.prefix = *prefix;
  else
    return word == "sha256" || word == "hex";
  return true;
}

/// What excludes each other, by a common name.
std::string_view kind_of(std::string_view word) {
  if (word == "sha256" || word == "sha512")
    return "digest";
  if (word == "hex" || word == "base64")
    return "encoding";
  return word.substr(0, word.find('='));
}

std::optional<std::string> read_word(std::string_view word,
                                     signature_scheme& into) {
  if (word == "v1")
    into.v1 = true;
  else if (word == "v1a")
    into.v1a = true;
  else if (word == "svix")
    into.svix = true;
  else if (word == "shop")
    return name_header(shop_header, into);
  else if (const auto name = value_of(word, "header="))
    return name_header(*name, into);
  else if (!into.other)
    return "has an unexpected option `" + std::string{word}
           + "`: use v1, v1a, shop or header=NAME, optionally followed by "
             "sha512, base64, prefix=TEXT, stamp=s or stamp=ms";
  else if (!read_detail(word, *into.other))
    return "has an unexpected option `" + std::string{word}
           + "`: header=NAME may be followed by sha256, sha512, hex, base64, "
             "prefix=TEXT, stamp=s and stamp=ms";
  return std::nullopt;
}

std::string digest_of(const header_signature& how, std::string_view key,
                      std::string_view head, std::string_view body) {
  const auto spelled = [&](std::string_view digest) {
    return how.base64 ? encode_base64(digest) : encode_hex(digest);
  };
  if (how.sha512) {
    const auto digest = hmac_sha512(key, head, body);
    return spelled({digest.data(), digest.size()});
  }
  const auto digest = hmac_sha256(key, head, body);
  return spelled({digest.data(), digest.size()});
}

} // namespace

std::variant<signature_scheme, std::string>
parse_signature_scheme(std::string_view text) {
  signature_scheme out;
  std::set<std::string_view> seen;
  if (!std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; }))
    return "must be visible ASCII and spaces";
  while (true) {
    const auto begin = text.find_first_not_of(' ');
    if (begin == std::string_view::npos)
      break;
    const auto end = std::min(text.find(' ', begin), text.size());
    const auto word = text.substr(begin, end - begin);
    text.remove_prefix(end);
    if (!seen.insert(kind_of(word)).second)
      return "specifies " + std::string{kind_of(word)} + " twice";
    if (auto why = read_word(word, out))
      return *std::move(why);
  }
  if (!out.v1 && !out.v1a && !out.svix && !out.other)
    return "must include v1, v1a, shop or header=NAME";
  if (out.svix && out.names_header_under("svix-"))
    return "cannot have both svix and a header= under svix-";
  if (out.other && out.other->prefix.size() > longest_prefix)
    return "has a prefix= of more than 64 bytes";
  if (out.other && !out.other->prefix.empty()
      && out.other->form != header_signature::stamp::none)
    return "can have prefix= or stamp=, not both";
  return out;
}

bool signature_scheme::writes(std::string_view header) const {
  return signs_in(header) || has_id_in(header)
         || (svix && same_header_name(header, "svix-timestamp"));
}

bool signature_scheme::signs_in(std::string_view header) const {
  return (svix && same_header_name(header, "svix-signature"))
         || (other && same_header_name(header, other->name));
}

bool signature_scheme::has_id_in(std::string_view header) const {
  return svix && same_header_name(header, "svix-id");
}

bool signature_scheme::names_header_under(std::string_view prefix) const {
  return other && has_header_prefix(other->name, prefix);
}

std::string
header_signature::sign(std::span<const signing_key> keys,
                       std::chrono::sys_time<std::chrono::milliseconds> now,
                       std::string_view body) const {
  const auto today = std::chrono::floor<std::chrono::seconds>(now);
  if (form == stamp::none) {
    for (const auto& key : keys)
      if (key.live(today))
        return prefix + digest_of(*this, key.bytes(), {}, body);
    return {};
  }
  const auto time =
      std::to_string(form == stamp::seconds ? today.time_since_epoch().count()
                                            : now.time_since_epoch().count());
  std::string out;
  for (const auto& key : keys)
    if (key.live(today))
      out += ",v1=" + digest_of(*this, key.bytes(), time + ".", body);
  return out.empty() ? out : "t=" + time + out;
}

} // namespace postrider
