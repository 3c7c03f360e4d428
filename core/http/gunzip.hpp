#pragma once

#include "core/http/header.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>

namespace postrider {

/// No payload is inflated beyond this, whatever `api.max_body` allows.
inline constexpr std::size_t max_inflated_size = std::size_t{4} << 20;

/// Whether this is `Content-Encoding: gzip`, in any spelling.
bool declares_gzip(const header& field);

enum class gunzip_error : std::uint8_t { malformed, too_large };

/// Inflates whole gzip members, and stops once they exceed `limit` bytes or
/// `max_inflated_size`.
std::variant<std::string, gunzip_error> gunzip(std::string_view bytes,
                                               std::size_t limit);

/// The same with a limit that several payloads share. Subtracts the bytes it
/// inflated, also after an error.
std::variant<std::string, gunzip_error> gunzip_within(std::string_view bytes,
                                                      std::size_t& budget);

/// Nothing unless an event's headers declare gzip and its payload inflates.
std::optional<std::string> inflated_payload(std::span<const header> headers,
                                            std::string_view payload);

} // namespace postrider
