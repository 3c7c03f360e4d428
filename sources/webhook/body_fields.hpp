#pragma once

#include "core/json/json_text.hpp"

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

namespace postrider::webhook {

/// Looks up values in a JSON or form body, which must outlive it. The body is
/// not parsed before the first lookup.
class body_fields {
public:
  /// A JSON object is read as JSON even if it is declared as a form.
  body_fields(std::string_view body, bool is_form)
      : body_{body}, is_form_{is_form} {}

  /// The form field, or the string or number at this dotted path. Empty if
  /// there is none.
  std::string get(std::string_view path);
  /// The first of these that is not empty.
  std::string first_of(std::initializer_list<std::string_view> paths);

private:
  std::string_view body_;
  bool is_form_;
  std::optional<api::json_value> json_; ///< a JSON null if the body is not JSON
};

} // namespace postrider::webhook
