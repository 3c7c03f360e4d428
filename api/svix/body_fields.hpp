#pragma once

#include "api/common/object_body.hpp"
#include "core/crypto/signature.hpp"

#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

namespace postrider::api::svix {

/// With `change` an absent field is left as it is; otherwise it gets its
/// default.
enum class body_use : std::uint8_t { create, replace, change };

/// Like `read_object`, but sends the error response and then returns nothing.
template <class Read>
auto read_body(call& request, const std::vector<std::string>& fields, Read read)
    -> std::optional<std::invoke_result_t<Read, object_reader&, faults&>> {
  if (auto refused = refuse_media_type(request, {"application/json"})) {
    answer(request, *std::move(refused));
    return std::nullopt;
  }
  auto body = read_object(request, fields, read);
  if (auto* refused = std::get_if<problem>(&body)) {
    answer(request, std::move(*refused));
    return std::nullopt;
  }
  return std::get<0>(std::move(body));
}

/// Whether the request sets this field, if only to its default.
bool sets_field(const object_reader& body, std::string_view name, body_use use);
/// Rejects fields that Postrider has no counterpart for, unless they are empty.
void refuse_unkept(object_reader& body,
                   std::initializer_list<std::string_view> names);
/// Null if the field is absent, or is not an object, which is an error.
const json_value* object_field(object_reader& body, std::string_view name);
/// An array of up to 100 strings.
std::vector<std::string> read_strings(object_reader& body,
                                      std::string_view name, faults& found);
/// 1 to 100 event types or patterns, sorted.
std::optional<std::vector<std::string>>
read_type_list(object_reader& body, std::string_view name, faults& found);
/// A required event type.
std::string read_type_name(object_reader& body, std::string_view name);
/// `metadata`: a JSON object of strings, at most 16 KiB.
std::optional<std::string> read_metadata(object_reader& body, body_use use,
                                         faults& found);

struct rate_draft {
  /// `throttleRate`, or else its former name `rateLimit`; 0 removes the limit.
  std::optional<double> value;
  /// The body's `updatedAt`, if its two names for the rate disagree.
  std::optional<time_ms> disagrees_as_of;

  /// Nothing if `value` is how `stored` is shown: Svix has only whole numbers.
  std::optional<double> changed_from(std::optional<double> stored) const;
  /// An error if the current object was fetched and came back with only
  /// `rateLimit` edited. Any other body may be a repeated request.
  std::optional<problem> contradiction(std::optional<double> stored,
                                       time_ms updated_at) const;
};
rate_draft read_rate(object_reader& body, body_use use, int highest);

/// Base64, with or without `whsec_`. With it, Svix allows up to 75 bytes; a key
/// of over 64 is a plain one.
std::optional<signing_key> parse_secret(const std::string& text);

} // namespace postrider::api::svix
