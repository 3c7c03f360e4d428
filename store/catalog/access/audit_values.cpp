#include "store/catalog/access/audit_values.hpp"

#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"
#include "core/destination.hpp"
#include "core/endpoint_field_table.hpp"
#include "core/http/header_names.hpp"
#include "core/http/url.hpp"
#include "core/payload_lifetime.hpp"

#include <nlohmann/json.hpp>

namespace postrider::store {

namespace {

using nlohmann::json;

/// Longer members are left out: an entry stays small whatever was changed.
constexpr std::size_t longest_member = 4096;

/// A value as it is, by which changes are found, and as it may be shown.
struct value {
  json real;
  json shown;
};
using members = std::vector<std::pair<std::string, value>>;

value plain(json what) {
  return {what, what};
}

template <class Number>
json number_or_null(const std::optional<Number>& number) {
  return number ? json(*number) : json(nullptr);
}

value url_value(const std::string& text) {
  const auto origin = origin_of(text);
  return {text, origin.empty() ? "…" : origin + "/…"};
}

/// PEM takes kilobytes, and a reader could not tell two apart.
value digest_value(const std::string& pem) {
  return {pem, pem.empty() ? "" : "sha256:" + encode_hex(sha256(pem))};
}

value headers_value(const std::vector<header>& headers) {
  value out{json::object(), json::object()};
  for (const auto& [name, text] : headers) {
    out.real[name] = text;
    out.shown[name] = is_secret_header(name) ? "********" : text;
  }
  return out;
}

json optional_time(const std::optional<time_ms>& when) {
  return when ? json(when->time_since_epoch().count() / 1000) : json(nullptr);
}

/// Free-form, so it may hold secrets.
value metadata_value(const std::string& text) {
  return {text, text == "{}" ? json::object() : json("…")};
}

members members_of(const tenant_row& row) {
  members out{
      {"name", plain(row.name)},
      {"metadata", metadata_value(row.metadata)},
      {"max_in_flight", plain(number_or_null(row.limits.max_in_flight))},
      {"rate", plain(number_or_null(row.limits.rate))},
      {"ingest_rate", plain(number_or_null(row.limits.ingest_rate))},
      {"daily_bytes", plain(number_or_null(row.limits.daily_bytes))}};
  out.emplace_back("monthly_events",
                   plain(number_or_null(row.limits.monthly_events)));
  const auto& lifetime = row.payload_lifetime;
  out.emplace_back(
      "payload_lifetime",
      plain(lifetime ? json(payload_lifetime_text(*lifetime)) : json()));
  out.emplace_back("contacts", plain(row.contacts));
  if (row.svix_uid)
    out.emplace_back("svix_uid", plain(*row.svix_uid));
  return out;
}

template <class T>
value audit_value(const endpoint_field& field, const T& stored) {
  if constexpr (std::is_same_v<T, std::string>)
    return field.kind == text_kind::url            ? url_value(stored)
           : field.kind == text_kind::certificates ? digest_value(stored)
           : field.is_object() && !stored.empty()
               ? plain(json::parse(stored, nullptr, false))
               : plain(stored);
  else if constexpr (std::is_same_v<T, std::vector<header>>)
    return headers_value(stored);
  else if constexpr (std::is_same_v<T, std::chrono::milliseconds>)
    return plain(stored.count());
  else if constexpr (requires { stored.has_value(); })
    return plain(number_or_null(stored));
  else
    return plain(stored);
}

members members_of(const endpoint_row& row) {
  members out{{"uid", plain(row.uid)},
              {"metadata", metadata_value(row.metadata)},
              {"auth", plain(json(row.auth))}, // masked already
              {"client_certificate", plain(row.certificate)},
              {"state", plain(std::string{to_string(row.health.state)})},
              {"reason", plain(row.health.note)},
              {"paused", plain(row.health.paused)},
              {"paused_reason", plain(row.health.pause_note)}};
  const auto add = [&](const endpoint_field& field, const auto& stored) {
    out.emplace_back(field.column, audit_value(field, stored));
  };
  for_each_endpoint_field(add, row);
  return out;
}

members members_of(const api_key_row& row) {
  return {{"name", plain(row.name)},
          {"scopes", plain(row.what.may.names())},
          {"tenant",
           plain(row.what.tenant ? json(*row.what.tenant) : json(nullptr))},
          {"expires_at_seconds", plain(optional_time(row.expires_at))}};
}

std::string dumped(const json& object) {
  // Bytes that are no UTF-8 came with SQL: shown, not refused.
  return object.dump(-1, ' ', false, json::error_handler_t::replace);
}

json shown(const json& one) {
  return dumped(one).size() > longest_member ? json("(long)") : one;
}

std::string all_of(const members& of) {
  auto out = json::object();
  for (const auto& [name, one] : of)
    out[name] = shown(one.shown);
  return dumped(out);
}

template <class Row>
difference compare(const std::optional<Row>& before,
                   const std::optional<Row>& after) {
  if (!before || !after)
    return {before ? all_of(members_of(*before)) : "",
            after ? all_of(members_of(*after)) : ""};
  const auto was = members_of(*before);
  const auto is = members_of(*after);
  auto earlier = json::object();
  auto later = json::object();
  for (std::size_t i = 0; i < was.size(); ++i)
    if (was[i].second.real != is[i].second.real) {
      earlier[was[i].first] = shown(was[i].second.shown);
      later[is[i].first] = shown(is[i].second.shown);
    }
  if (earlier.empty())
    return {};
  return {dumped(earlier), dumped(later)};
}

} // namespace

difference difference_of(const std::optional<tenant_row>& before,
                         const std::optional<tenant_row>& after) {
  auto was = before;
  if (was && after && after->svix_uid && !was->svix_uid)
    was->svix_uid = was->id; // both need the same members
  return compare(was, after);
}

difference difference_of(const std::optional<endpoint_row>& before,
                         const std::optional<endpoint_row>& after) {
  return compare(before, after);
}

difference difference_of(const std::optional<api_key_row>& before,
                         const std::optional<api_key_row>& after) {
  return compare(before, after);
}

} // namespace postrider::store
