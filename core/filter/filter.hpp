#pragma once

#include "core/json/faults.hpp"
#include "core/json/json_text.hpp"

#include <optional>
#include <string>
#include <string_view>

// An endpoint's filter is compiled here and evaluated only by PostgreSQL, in
// store/schema/events/filters.sql.
namespace postrider::filter {

inline constexpr std::size_t max_bytes = 32768; ///< without white space
inline constexpr int max_depth = 16;
inline constexpr int max_comparisons = 256;

/// A key of `compiled::cost`, and a valid path. A stored filter without it was
/// compiled under other rules. Change it whenever they change.
inline constexpr std::string_view revision_mark = R"("revision 2")";

/// All are empty for `{}`, which matches every event.
struct compiled {
  std::string pattern; ///< the JSON without white space
  /// An SQL/JSON path predicate on the payload `$`, `$headers`, `$type` and
  /// `$kind`.
  std::string predicate;
  /// A JSON object: for each path, the comparisons made per value found there.
  std::string cost;
  /// Names what it has that releases before 0.3.0 reject, if anything.
  std::string_view newer_syntax = {};
};

/// Compiles an EventBridge event pattern. On failure, adds each error to
/// `found` with its JSON Pointer below `pointer`.
std::optional<compiled> compile(const api::json_value& pattern,
                                const std::string& pointer, api::faults& found);

/// The same for a stored pattern; nothing if it is invalid.
std::optional<compiled> compile(std::string_view json);

} // namespace postrider::filter
