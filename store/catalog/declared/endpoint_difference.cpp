#include "store/catalog/declared/endpoint_difference.hpp"

#include "core/destination.hpp"
#include "core/endpoint_field_table.hpp"
#include "core/http/url.hpp"
#include "store/catalog/declared/reconcile.hpp"
#include "store/pg/member_json.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <set>

namespace postrider::store {

namespace {

/// The path of a URL may hold a token.
std::string url_without_path(const std::string& text) {
  const auto origin = origin_of(text);
  return origin.empty() ? "null" : json_string(origin + "/…");
}

field_change url_change(const std::string& before, const std::string& after) {
  field_change out{"url", url_without_path(before), url_without_path(after)};
  if (out.before == out.after)
    out.after.insert(out.after.size() - 1, " (another path)");
  return out;
}

template <class T>
std::string field_json(const endpoint_field& field, const T& value) {
  if constexpr (std::is_same_v<T, std::vector<std::string>>)
    return nlohmann::json(std::set(value.begin(), value.end())).dump();
  else if (field.is_null(value))
    return "null";
  else if constexpr (std::is_same_v<T, std::string>)
    return field.is_object() ? value : json_string(value);
  else if constexpr (std::is_same_v<T, std::chrono::milliseconds>)
    return fmt::format("{}", std::chrono::duration<double>{value}.count());
  else
    return fmt::format("{}", value);
}

void compare_members(std::vector<field_change>& changes, std::string_view table,
                     const text_members& before, const text_members& after,
                     auto is_hidden) {
  auto all = before;
  all.insert(after.begin(), after.end());
  for (const auto& entry : all) {
    const auto json_in = [&](const text_members& members) {
      const auto found = members.find(entry.first);
      return found == members.end() ? "" : json_string(found->second);
    };
    const auto old_value = json_in(before);
    const auto new_value = json_in(after);
    const auto name = fmt::format("{}.{}", table, entry.first);
    if (is_hidden(entry.first))
      compare_hidden(changes, name, old_value, new_value);
    else
      compare_field(changes, name, old_value.empty() ? "null" : old_value,
                    new_value.empty() ? "null" : new_value);
  }
}

text_members headers_by_name(const std::vector<header>& headers) {
  text_members out;
  for (const auto& [name, value] : headers)
    out.emplace(name, value);
  return out;
}

template <class T>
void compare_value(std::vector<field_change>& changes,
                   const endpoint_field& field, const T& before,
                   const T& after) {
  if constexpr (std::is_same_v<T, std::vector<header>>) {
    // Whatever its name, a header's value may come from a secret file.
    compare_members(changes, field.name, headers_by_name(before),
                    headers_by_name(after),
                    [](std::string_view) { return true; });
  } else {
    if constexpr (std::is_same_v<T, std::string>) {
      if (field.kind == text_kind::url && before != after)
        return changes.push_back(url_change(before, after));
      if (field.kind == text_kind::request_template)
        return compare_hidden(changes, field.name, before, after);
      if (field.kind == text_kind::certificates)
        return compare_hidden(changes, field.name, before, after, "(PEM)");
    }
    compare_field(changes, field.name, field_json(field, before),
                  field_json(field, after));
  }
}

} // namespace

endpoint_difference compare_endpoint(const endpoint_row& stored,
                                     const stored_secrets& secrets,
                                     const endpoint_fields& wanted) {
  endpoint_difference out;
  std::size_t seen = 0;
  const auto has_new_changes = [&] {
    return std::exchange(seen, out.fields.size()) != out.fields.size();
  };
  endpoint_values before = stored;
  before.headers = secrets.headers;
  before.request_template = secrets.request_template;
  const auto compare = [&](const endpoint_field& field, auto& patch,
                           const auto& old_value, const auto& new_value) {
    compare_value(out.fields, field, value_or_zero(old_value),
                  value_or_zero(new_value));
    if (has_new_changes())
      patch = new_value;
  };
  for_each_endpoint_field(compare, out.patch, before, wanted);
  compare_members(out.fields, "auth", secrets.auth, value_or_zero(wanted.auth),
                  [&](std::string_view name) {
                    return hides_value(name, secrets.auth)
                           || hides_value(name, value_or_zero(wanted.auth))
                           || name == "token_url";
                  });
  if (has_new_changes())
    out.patch.auth = wanted.auth;
  const auto certificate = value_or_zero(wanted.certificate);
  compare_hidden(out.fields, "client_certificate",
                 stored.certificate + secrets.certificate_key,
                 certificate.chain + certificate.key);
  if (has_new_changes())
    out.patch.certificate = certificate;
  return out;
}

} // namespace postrider::store
