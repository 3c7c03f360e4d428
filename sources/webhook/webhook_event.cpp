#include "sources/webhook/webhook_event.hpp"

#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"
#include "core/json/json_text.hpp"
#include "core/names.hpp"
#include "core/original_type.hpp"
#include "sources/webhook/identity.hpp"

#include <algorithm>

namespace postrider::webhook {

namespace {

constexpr std::size_t max_name_size = 255;

struct provider_header {
  provider from;
  std::string_view name;
};

constexpr provider_header forwarded_headers[]{
    {provider::github, "X-GitHub-Event"},
    {provider::github, "X-GitHub-Delivery"},
    {provider::github, "X-GitHub-Hook-ID"},
    {provider::github, "X-GitHub-Hook-Installation-Target-ID"},
    {provider::github, "X-GitHub-Hook-Installation-Target-Type"},
    {provider::github, "X-GitHub-Enterprise-Host"},
    {provider::github, "X-GitHub-Enterprise-Version"},
    {provider::gitlab, "X-Gitlab-Event"},
    {provider::gitlab, "X-Gitlab-Event-UUID"},
    {provider::gitlab, "X-Gitlab-Webhook-UUID"},
    {provider::gitlab, "X-Gitlab-Instance"},
    {provider::shopify, "X-Shopify-Topic"},
    {provider::shopify, "X-Shopify-Sub-Topic"},
    {provider::shopify, "X-Shopify-Shop-Domain"},
    {provider::shopify, "X-Shopify-API-Version"},
    {provider::shopify, "X-Shopify-Webhook-Id"},
    {provider::shopify, "X-Shopify-Event-Id"},
    {provider::shopify, "X-Shopify-Triggered-At"},
    {provider::shopify, "X-Shopify-Test"},
    {provider::shopify, "X-Shopify-Name"},
    {provider::shopify, "Shopify-Topic"},
    {provider::shopify, "Shopify-Action"},
    {provider::shopify, "Shopify-Handle"},
    {provider::shopify, "Shopify-Shop-Domain"},
    {provider::shopify, "Shopify-API-Version"},
    {provider::shopify, "Shopify-Webhook-Id"},
    {provider::shopify, "Shopify-Event-Id"},
    {provider::shopify, "Shopify-Triggered-At"},
    {provider::square, "Square-Environment"},
    {provider::square, "Square-Initial-Delivery-Timestamp"},
    {provider::slack, "X-Slack-Retry-Num"},
    {provider::slack, "X-Slack-Retry-Reason"}};

std::vector<header> headers_to_forward(const settings& source,
                                       const request& in,
                                       std::string_view reserved_prefix) {
  std::vector<header> out;
  const auto forward = [&](std::string_view name) {
    const auto value = in.find(name);
    if (value.empty() || !request{"", out, ""}.find(name).empty())
      return;
    header field{std::string{name}, std::string{value}};
    if (!refuse_header(field, reserved_prefix))
      out.push_back(std::move(field));
  };
  for (const auto& [from, name] : forwarded_headers)
    if (from == source.from)
      forward(name);
  if (!same_header_name(in.find("content-encoding"), "identity"))
    forward("Content-Encoding");
  for (const auto& name : source.forward_headers)
    forward(name);
  return out;
}

/// A producer's key cannot contain a space, so it never collides with these.
std::string deduplication_key(const std::string& source_id,
                              std::string_view id) {
  auto out = "webhook " + source_id + ' ';
  if (is_key(id) && out.size() + id.size() <= max_name_size)
    return out.append(id);
  return out + "sha256 " + encode_hex(sha256(id));
}

std::string_view hook_of(std::span<const header> headers) {
  return request{"", headers, ""}.find("X-GitHub-Hook-ID");
}

std::string content_type_of(const request& in) {
  const auto type = in.find("content-type");
  if (type.size() <= max_name_size && type.find('/') != type.npos
      && std::ranges::all_of(type, [](char c) { return c >= ' ' && c <= '~'; }))
    return std::string{type};
  return std::holds_alternative<api::json_value>(api::read_json(in.body))
             ? "application/json"
             : "application/octet-stream";
}

} // namespace

std::string to_event_type(std::string_view prefix, std::string_view name) {
  std::string type;
  for (const char c : name.substr(0, max_name_size)) {
    if (c != '.' && c != '/' && c != '\\')
      type += is_plain_type_character(c) ? c : '_';
    else if (!type.empty() && type.back() != '.')
      type += '.';
  }
  if (type.empty())
    type = untyped;
  if (!prefix.empty())
    type = std::string{prefix} + '.' + type;
  type.resize(std::min(type.size(), max_name_size));
  if (type.back() == '.')
    type.pop_back();
  return type;
}

new_event to_event(const std::string& source_id, const settings& source,
                   const request& in, std::string_view reserved_prefix) {
  const auto [id, type, former_type] = identify(source, in);
  new_event out;
  const auto as_named =
      source.type_prefix.empty() ? type : source.type_prefix + '.' + type;
  // An event has two names at most, so one with a former type is not converted.
  out.type = !former_type.empty() && is_event_type(as_named)
                 ? as_named
                 : to_event_type(source.type_prefix, type);
  keep_original_type(out, former_type.empty()
                              ? as_named
                              : to_event_type(source.type_prefix, former_type));
  if (!id.empty()) {
    // Providers change the body of a resend, so the id alone decides.
    static const auto any_content = sha256("webhook");
    out.key = deduplication_key(source_id, id);
    out.fingerprint = any_content;
  }
  out.content_type = content_type_of(in);
  out.headers = headers_to_forward(source, in, reserved_prefix);
  out.producer = source_id;
  if (const auto trace = in.find("traceparent"); is_traceparent(trace))
    out.traceparent = trace;
  return out;
}

std::string key_for_other_hook(const settings& source, const new_event& event) {
  const auto hook = hook_of(event.headers);
  if (source.from != provider::github || event.key.empty() || hook.empty()
      || !source.id_header.empty() || !source.id_field.empty())
    return {};
  // The space makes it a hash, which no id of another request can equal.
  return deduplication_key(event.producer, event.key + ' ' + std::string{hook});
}

bool are_from_other_hooks(std::span<const header> first,
                          std::span<const header> second) {
  return !hook_of(first).empty() && !hook_of(second).empty()
         && hook_of(first) != hook_of(second);
}

} // namespace postrider::webhook
