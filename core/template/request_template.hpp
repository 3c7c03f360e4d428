#pragma once

#include "core/json/faults.hpp"
#include "core/json/json_text.hpp"
#include "core/template/placeholders.hpp"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace postrider::templates {

inline constexpr std::size_t max_template_bytes = 32'768; ///< without spacing
inline constexpr std::size_t max_template_depth = 32;
inline constexpr std::size_t max_placeholders = 256;

/// A JSON value of a template, or a header.
struct element {
  std::string name; ///< if it is a field or a header
  api::json_kind kind = api::json_kind::null;
  std::string constant; ///< its JSON, if it has no placeholder
  text_pattern text;    ///< of a string, or of any other scalar as written
  std::vector<element> items;
};

/// A field of the payload that `set` replaces, or that has such fields.
struct assignment {
  std::string name;
  std::optional<element> value = {};
  std::vector<assignment> fields = {};
};

struct request_template {
  std::vector<element> headers;
  std::optional<element> body;
  std::vector<assignment> set;
  std::string content_type;         ///< empty: the event's
  escaping syntax = escaping::json; ///< of `body`
  std::string defect;               ///< if set, rendering fails with it
};

/// Checks a template at the JSON Pointer `at`. Returns the text to store, which
/// is empty if the template changes nothing.
std::optional<std::string> check(const api::json_value& given,
                                 const std::string& at, api::faults& found);

/// Compiles stored text. If SQL has made it invalid, the result has a `defect`,
/// so that no delivery is sent without its template.
request_template compile(std::string_view stored);

} // namespace postrider::templates
