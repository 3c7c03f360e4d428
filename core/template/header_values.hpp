#pragma once

#include "core/http/header.hpp"
#include "core/template/request_template.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

// The headers in a template's JSON text, and the secrets among them.
namespace postrider::templates {

std::vector<header> headers_of(std::string_view json);

/// The template with these headers instead, and without empty parts. Empty if
/// nothing is left.
std::string with_headers(std::string_view json,
                         const std::vector<header>& headers);

/// The pieces of a header value that could be a secret: its defaults, and its
/// literal text other than separators. `${tenant}-${event_id}` has none.
std::vector<std::string> fixed_text(const text_pattern& value);
bool has_fixed_text(const header& field);

/// Whether it has a sensitive name and fixed text.
bool holds_credential(const header& field);
bool holds_credential(const element& field);

/// Replaces credentials with `masked_value`.
std::string mask_credentials(std::string_view json);

/// Replaces masks with the values that `original` has for those headers.
/// Nothing if it lacks one.
std::optional<std::string> restore_credentials(std::string_view json,
                                               std::string_view original);

} // namespace postrider::templates
