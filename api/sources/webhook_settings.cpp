#include "api/sources/webhook_settings.hpp"

#include "api/common/names.hpp"
#include "config/nearest.hpp"
#include "core/http/header_names.hpp"
#include "core/http/url.hpp"
#include "core/names.hpp"
#include "core/text_encoding.hpp"
#include "sources/webhook/described_signature.hpp"
#include "sources/webhook/header_values.hpp"
#include "sources/webhook/keys.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::api {

namespace {

using webhook::provider;

constexpr int max_tolerance_seconds = 7 * 24 * 3600;
constexpr std::int64_t max_webhook_body = 64 << 20;
constexpr double min_webhook_rate = 0.001;
constexpr double max_webhook_rate = 1'000'000;
constexpr std::size_t max_forward_headers = 30;

template <class Enum, std::size_t Size>
std::optional<Enum> read_choice(object_reader& body, std::string_view name,
                                const std::array<std::string_view, Size>& all) {
  const auto word = body.keyword(name);
  if (!word)
    return std::nullopt;
  if (const auto found = std::ranges::find(all, *word); found != all.end())
    return static_cast<Enum>(found - all.begin());
  const std::vector<std::string> known{all.begin(), all.end()};
  body.fail(name, "unknown_value",
            fmt::format("must be one of {}{}", fmt::join(all, ", "),
                        config::did_you_mean(*word, known)));
  return std::nullopt;
}

std::string_view provider_name(provider from) {
  return webhook::provider_names.at(static_cast<std::size_t>(from));
}

std::vector<std::string_view> providers_of(std::string_view only_for) {
  return webhook::tagged_values(only_for, ',', "");
}

bool signs_url(const webhook::settings& source) {
  return source.from == provider::twilio || source.from == provider::square
         || source.from == provider::hubspot
         || std::ranges::any_of(source.scheme.headers, [](const auto& how) {
              return how.content.has(signature_field::url);
            });
}

bool signs_timestamp(const webhook::settings& source) {
  for (const auto& how : source.scheme.headers)
    if (how.content.has(how.time_field))
      return true;
  constexpr std::array always{provider::gitlab, provider::stripe,
                              provider::slack, provider::standard,
                              provider::hubspot};
  return source.from == provider::hmac
             ? !source.timestamp_header.empty()
             : std::ranges::count(always, source.from) > 0;
}

/// Whether its value would let a reader of the event post to the source.
bool authenticates(const webhook::settings& source, const std::string& name) {
  const auto lower = ascii_lower(name);
  return lower.find("signature") != lower.npos
         || lower.find("hmac") != lower.npos || lower == "x-gitlab-token"
         || lower == "authorization"
         || same_header_name(name, source.signature_header)
         || source.scheme.signs_in(name);
}

void read_forward_headers(object_reader& body, faults& found,
                          webhook::settings& out) {
  const auto* given = body.present("forward_headers");
  if (!given)
    return;
  if (given->kind != json_kind::array)
    return body.wrong_type("forward_headers", "an array");
  const auto names = elements_of(*given);
  if (names.size() > max_forward_headers)
    return body.fail("forward_headers", "too_many",
                     "must contain at most 30 names");
  for (std::size_t i = 0; i < names.size(); ++i) {
    const auto at = pointer_to(body.at("forward_headers"), std::to_string(i));
    const auto text = plain_text(names[i], 255, at, found);
    if (!text)
      continue;
    std::string name{trim_pasted(*text)};
    if (const auto error = refuse_header({name, ""}))
      found.add(at, "bad_header", *error);
    else if (is_secret_header(name) || authenticates(out, name))
      found.add(at, "bad_header",
                "credentials and signatures are never forwarded");
    out.forward_headers.push_back(std::move(name));
  }
}

void check_header_settings(object_reader& body,
                           const webhook::settings& source) {
  for (const auto& setting : webhook::text_settings) {
    const auto& name = source.*setting.value;
    if (!setting.name.ends_with("_header") || name.empty())
      continue;
    // The prefix makes Postrider's own header names pass.
    if (refuse_header({"x" + name, ""}, ""))
      body.fail(setting.name, "bad_header", "must be the name of a header");
    else if (setting.name != "signature_header" && authenticates(source, name))
      body.fail(setting.name, "bad_header",
                "must not be a credential or signature");
  }
  if (!source.id_header.empty() && !source.id_field.empty())
    body.fail("id_field", "ambiguous", "cannot be combined with id_header");
  if (!source.type_header.empty() && !source.type_field.empty())
    body.fail("type_field", "ambiguous", "cannot be combined with type_header");
}

std::string_view signed_content_error(const webhook::settings& source) {
  constexpr std::string_view body = "{body}";
  std::string_view rest = source.signed_content;
  if (!rest.ends_with(body))
    return "must end with {body}";
  if ((rest.find("{timestamp}") == rest.npos)
      != source.timestamp_header.empty())
    return "must contain {timestamp} exactly if timestamp_header is set";
  rest.remove_suffix(body.size());
  while (rest.find('{') != rest.npos) {
    webhook::take_until(rest, '{');
    if (rest.starts_with("id}") && source.id_header.empty())
      return "needs id_header for {id}";
    if (!rest.starts_with("id}") && !rest.starts_with("timestamp}"))
      return "may contain only {id} and {timestamp} before {body}";
  }
  return {};
}

void read_source_scheme(object_reader& body, webhook::settings& out) {
  for (const auto* name : {"algorithm", "signature_header", "signature_prefix",
                           "timestamp_header", "signed_content"})
    if (body.present(name))
      body.fail(name, "ambiguous", "cannot be combined with signature");
  out.signature = canonical_signature(out.signature);
  auto read = webhook::parse_incoming_scheme(out.signature);
  if (auto* scheme = std::get_if<signature_scheme>(&read))
    out.scheme = std::move(*scheme);
  else
    body.fail("signature", "bad_signature", std::get<std::string>(read));
}

void complete_hmac(object_reader& body, webhook::settings& out) {
  if (!out.signature.empty())
    return read_source_scheme(body, out);
  if (out.signature_header.empty())
    out.signature_header = "X-Signature";
  if (out.signed_content.empty())
    out.signed_content =
        out.timestamp_header.empty() ? "{body}" : "{timestamp}.{body}";
  if (const auto error = signed_content_error(out); !error.empty())
    body.fail("signed_content", "bad_template", std::string{error});
}

void complete_token(object_reader& body, webhook::settings& out) {
  // People copy `?key=` from the URL.
  auto& name = out.token_parameter;
  if (name.size() > 1 && (name.front() == '?' || name.front() == '&'))
    name.erase(0, 1);
  if (name.size() > 1 && name.back() == '=')
    name.pop_back();
  if (name.find_first_of("?&=#") != name.npos)
    body.fail("token_parameter", "bad_text",
              "must be only the parameter's name, such as key");
  if (out.token_parameter.empty() && out.signature_header.empty())
    out.signature_header = "Authorization";
  if (!out.token_parameter.empty() && !out.signature_header.empty())
    body.fail("token_parameter", "ambiguous",
              "cannot be combined with signature_header");
}

void check_public_url(object_reader& body, const std::string& text) {
  const auto parsed = parse_url(text);
  if (const auto* error = std::get_if<url_fault>(&parsed))
    body.fail("public_url", "bad_url", error->what);
  else if (text.find('?') != text.npos)
    body.fail("public_url", "bad_url",
              "must not have a query, which is taken from each request");
}

} // namespace

std::vector<member> webhook_setting_members() {
  const auto choice = [](const auto& names) {
    return one_of({names.begin(), names.end()});
  };
  std::vector<member> out{
      {"provider", choice(webhook::provider_names),
       "Selects the signature scheme, the id and the event type."},
      {"tolerance_seconds", whole_number(1, max_tolerance_seconds),
       "How far a signed timestamp may be from the node's clock; by default "
       "300."},
      {"max_body_bytes", whole_number(1, max_webhook_body),
       "The largest body; by default the provider's. `incoming.max_body` caps "
       "it."},
      {"rate", number_from(min_webhook_rate, max_webhook_rate),
       "Verified requests per second and node; by default unlimited."},
      {"forward_headers", list_of(a_text),
       "Headers to forward in addition to the provider's own."},
      {"algorithm", choice(webhook::digest_names),
       "For `hmac`: the hash function; by default `sha256`."}};
  for (const auto& setting : webhook::text_settings)
    out.push_back({std::string{setting.name}, text_up_to(setting.max_size),
                   setting.only_for.empty()
                       ? fmt::format("{}.", setting.help)
                       : fmt::format("{}. For `{}` only.", setting.help,
                                     fmt::join(providers_of(setting.only_for),
                                               "` and `"))});
  return out;
}

webhook::settings read_webhook_settings(object_reader& body, faults& found) {
  webhook::settings out;
  body.require("provider");
  const auto from =
      read_choice<provider>(body, "provider", webhook::provider_names);
  if (!from)
    return out;
  out.from = *from;
  const auto restrict_to = [&](std::string_view name, std::string_view only) {
    const auto allowed = providers_of(only);
    if (!allowed.empty() && body.present(name)
        && std::ranges::count(allowed, provider_name(out.from)) == 0)
      body.fail(name, "not_for_provider",
                fmt::format("applies only to the provider {}",
                            fmt::join(allowed, " or ")));
  };
  for (const auto& setting : webhook::text_settings) {
    restrict_to(setting.name, setting.only_for);
    out.*setting.value =
        body.token(setting.name, static_cast<std::size_t>(setting.max_size))
            .value_or("");
  }
  restrict_to("algorithm", "hmac");
  out.algorithm =
      read_choice<webhook::digest>(body, "algorithm", webhook::digest_names)
          .value_or(out.algorithm);
  if (out.from == provider::hmac)
    complete_hmac(body, out);
  if (out.from == provider::token)
    complete_token(body, out);
  if (out.from == provider::meta)
    body.require("verify_token");
  if (!out.verify_token.empty())
    out.verify_token = webhook::token_digest(out.verify_token);
  if (const auto seconds =
          body.whole_seconds("tolerance_seconds", max_tolerance_seconds)) {
    out.tolerance = std::chrono::seconds{*seconds};
    if (!signs_timestamp(out))
      body.fail("tolerance_seconds", "not_for_provider",
                "has no effect, because no timestamp is signed");
    else if (*seconds == 0)
      body.fail("tolerance_seconds", "out_of_range", "must be at least 1");
  }
  out.max_body_bytes =
      body.bytes("max_body_bytes", max_webhook_body).value_or(0);
  out.rate =
      body.number("rate", min_webhook_rate, max_webhook_rate).value_or(0);
  if (!out.type_prefix.empty()
      && (!is_event_type(out.type_prefix) || out.type_prefix.size() > 100))
    body.fail("type_prefix", "bad_type",
              std::string{event_type_rule} + ", at most 100 bytes");
  if (!out.public_url.empty() && !signs_url(out))
    body.fail(
        "public_url", "not_for_provider",
        "applies only to the providers twilio, square and hubspot, or to a "
        "signature with ${url}");
  else if (!out.public_url.empty())
    check_public_url(body, out.public_url);
  check_header_settings(body, out);
  read_forward_headers(body, found, out);
  return out;
}

std::size_t body_limit_of(const webhook::settings& source,
                          const api_options& node) {
  const auto wanted =
      source.max_body_bytes > 0
          ? static_cast<std::size_t>(source.max_body_bytes)
          : std::max(webhook::usual_body_limit(source.from), node.max_body);
  return std::min(wanted, node.max_incoming_body);
}

void write_webhook_settings(json_writer& out, const webhook::settings& from) {
  out.key("provider").string(provider_name(from.from));
  if (signs_timestamp(from))
    out.key("tolerance_seconds").number(from.tolerance.count());
  if (from.max_body_bytes > 0)
    out.key("max_body_bytes").number(from.max_body_bytes);
  if (from.rate > 0)
    out.key("rate").decimal(from.rate);
  if (from.from == provider::hmac && from.signature.empty())
    out.key("algorithm")
        .string(
            webhook::digest_names.at(static_cast<std::size_t>(from.algorithm)));
  for (const auto& setting : webhook::text_settings)
    out.text_if(setting.name, from.*setting.value);
  if (from.forward_headers.empty())
    return;
  out.key("forward_headers").begin_array();
  for (const auto& name : from.forward_headers)
    out.string(name);
  out.end_array();
}

} // namespace postrider::api
