#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

// Parsers for the values of `[portal]`. Each stores the normalized value in
// `into`, or leaves it unchanged and returns what is wrong.
namespace postrider::portal {

inline constexpr std::size_t max_logo_bytes = std::size_t{128} * 1024;
inline constexpr std::size_t max_frame_origins = 32;
inline constexpr std::size_t max_name_bytes = 100;

/// An http or https URL without a query; a trailing slash is dropped.
std::optional<std::string> parse_base_url(std::string_view text,
                                          std::string& into);

/// `scheme://host[:port]`, where the host may start with `*.`. The result has
/// only the characters of a CSP host source.
std::optional<std::string> parse_frame_origin(std::string_view text,
                                              std::string& into);

/// `#rrggbb` or `#rgb`, with or without `#`.
std::optional<std::string> parse_color(std::string_view text,
                                       std::string& into);

std::optional<std::string> parse_name(std::string_view text, std::string& into);

/// Converts a PNG, JPEG, WebP or SVG file to a `data:` URL.
std::optional<std::string> parse_logo(std::string_view bytes,
                                      std::string& into);

} // namespace postrider::portal
