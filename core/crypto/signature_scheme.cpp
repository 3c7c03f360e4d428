#include "core/crypto/signature_scheme.hpp"

#include "core/ascii.hpp"
#include "core/crypto/signature_options.hpp"
#include "core/http/header.hpp"
#include "core/http/header_names.hpp"

#include <algorithm>
#include <utility>

namespace postrider {

namespace {

struct signature_preset {
  std::string_view name;
  std::string_view words;
};

constexpr auto signature_presets = std::to_array<signature_preset>({
    {"github", "header=X-Hub-Signature-256 value=sha256=${signature}"},
    {"shop", "header=shopware-shop-signature"},
    {"shopify", "header=X-Shopify-Hmac-Sha256 base64"},
    {"slack", "header=X-Slack-Signature signed=v0:${timestamp}:${body} "
              "value=v0=${signature} "
              "timestamp_header=X-Slack-Request-Timestamp"},
    {"stripe", "header=Stripe-Signature signed=${timestamp}.${body} "
               "value=t=${timestamp},v1=${signature} separator=,"},
    {svix_preset, "header=svix-signature base64 key=standard "
                  "signed=${event_id}.${timestamp}.${body} "
                  "value=v1,${signature} separator=' ' "
                  "timestamp_header=svix-timestamp id_header=svix-id"},
});

/// What nodes without the feature `signatures` read, for one header.
constexpr auto original_signature_words = std::to_array<std::string_view>(
    {"v1", "v1a", "shop", "header=", "sha256", "sha512", "hex", "base64",
     "prefix=", "stamp="});

std::string scheme_choices() {
  std::string out = "v1, v1a";
  for (const auto& preset : signature_presets)
    out.append(", ").append(preset.name);
  return out + " or header=NAME";
}

struct described_header {
  std::string_view preset;
  signature_options options;
};

std::optional<std::string> read_word(const signature_word& word,
                                     signature_scheme& into,
                                     std::vector<described_header>& headers) {
  if (word.name == "v1" || word.name == "v1a") {
    if (std::exchange(word.name == "v1" ? into.v1 : into.v1a, true))
      return "specifies " + std::string{word.name} + " twice";
    return std::nullopt;
  }
  if (const auto* preset = std::ranges::find(signature_presets, word.name,
                                             &signature_preset::name);
      preset != signature_presets.end()) {
    headers.push_back({preset->name, signature_options{preset->words}});
    return std::nullopt;
  }
  if (word.name == "header=")
    headers.push_back({{}, signature_options{}});
  // Like v1, svix is fixed: with v1a it carries Ed25519 signatures.
  if (headers.empty() || headers.back().preset == svix_preset)
    return "has an unexpected option `" + std::string{word.name}
           + std::string{word.value} + "`: use " + scheme_choices()
           + ". Options follow their header; v1, v1a and svix have none";
  return headers.back().options.add(word);
}

/// Signatures may share a header for the same form of time or id.
std::optional<std::string> find_header_conflict(const signature_scheme& of) {
  using use = std::pair<std::string_view, signature_field>;
  std::vector<use> seen;
  for (const auto& how : of.headers)
    for (const auto& [name, field] : {use{how.name, signature_field::signature},
                                      use{how.timestamp_header, how.time_field},
                                      use{how.id_header, how.id_field}}) {
      for (const auto& other : seen)
        if (same_header_name(name, other.first)
            && (field != other.second || field == signature_field::signature))
          return "uses the header " + std::string{name} + " twice";
      if (!name.empty())
        seen.emplace_back(name, field);
    }
  return std::nullopt;
}

bool has_header_as(const signature_scheme& scheme,
                   std::string header_signature::*role, std::string_view name) {
  return std::ranges::any_of(scheme.headers, [&](const auto& how) {
    return same_header_name(name, how.*role);
  });
}

} // namespace

std::variant<signature_scheme, std::string>
parse_signature_scheme(std::string_view text) {
  if (!std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; }))
    return "must be visible ASCII and spaces; in signed=, write a line feed as "
           "a backslash and n";
  signature_scheme out;
  std::vector<described_header> headers;
  for (const auto& word : split_signature_words(text)) {
    if (auto why = read_word(word, out, headers))
      return *std::move(why);
    const bool is_quoted = word.value.begin() != word.name.end();
    out.needs_feature |=
        is_quoted || headers.size() > 1
        || std::ranges::count(original_signature_words, word.name) == 0;
  }
  if (!out.v1 && !out.v1a && headers.empty())
    return "must include " + scheme_choices();
  if (headers.size() > signature_scheme::max_headers)
    return "can have at most 4 signatures besides v1 and v1a";
  for (auto& [preset, options] : headers) {
    auto built = std::move(options).build();
    if (auto* why = std::get_if<std::string>(&built))
      return std::move(*why);
    out.headers.push_back(std::get<header_signature>(std::move(built)));
    out.headers.back().preset = preset;
  }
  if (auto why = find_header_conflict(out))
    return *std::move(why);
  return out;
}

std::string canonical_signature(std::string_view text) {
  std::string out{text};
  const auto lowercase = [&](std::string_view part) {
    auto* place = out.data() + (part.data() - text.data());
    std::ranges::transform(part, place, [](char c) { return ascii_lower(c); });
    return std::string_view{place, part.size()};
  };
  for (const auto& word : split_signature_words(text))
    if (const auto name = lowercase(word.name);
        name == "stamp=" || name == "key=" || name == "rotation=")
      lowercase(word.value);
  return out;
}

header_signature standard_webhooks_signature() {
  auto out = std::get<signature_scheme>(parse_signature_scheme(svix_preset))
                 .headers.front();
  out.name = "webhook-signature";
  out.timestamp_header = "webhook-timestamp";
  out.id_header = "webhook-id";
  return out;
}

bool signature_scheme::takes_plain_secret() const {
  return std::ranges::any_of(
      headers, [](const auto& how) { return how.preset != svix_preset; });
}

std::optional<std::string>
signature_scheme::key_error(std::string_view secret) const {
  for (const auto& how : headers)
    if (!how.key_of(secret))
      return how.key == key_encoding::hex
                 ? "must be hexadecimal, because signature has key=hex"
                 : "must be base64, because signature has key=base64";
  return std::nullopt;
}

std::variant<signing_key, std::string>
signature_scheme::adopt(const signing_key& secret) const {
  // Svix allows longer keys than Standard Webhooks.
  const bool suits_svix =
      !headers.empty() && decode_whsec(secret.text()).value_or("").size() > 64;
  if (secret.plain() && !takes_plain_secret() && !suits_svix)
    return std::string{only_v1_secret};
  if (auto why = key_error(secret.text()))
    return *std::move(why);
  // The original words add missing base64 padding, which changes a text key.
  return needs_feature && takes_plain_secret() ? secret.as_typed() : secret;
}

bool signature_scheme::writes(std::string_view header) const {
  return signs_in(header) || has_id_in(header)
         || has_header_as(*this, &header_signature::timestamp_header, header);
}

bool signature_scheme::signs_in(std::string_view header) const {
  return has_header_as(*this, &header_signature::name, header);
}

bool signature_scheme::has_id_in(std::string_view header) const {
  return has_header_as(*this, &header_signature::id_header, header);
}

bool signature_scheme::names_header_under(std::string_view prefix) const {
  return std::ranges::any_of(headers, [&](const auto& how) {
    return how.preset != svix_preset
           && (has_header_prefix(how.name, prefix)
               || has_header_prefix(how.timestamp_header, prefix)
               || has_header_prefix(how.id_header, prefix));
  });
}

} // namespace postrider
