#pragma once

#include "core/source_settings.hpp"

#include <array>
#include <string_view>

namespace postrider::config {

/// The first is the default.
inline constexpr std::array<std::string_view, 8> source_preset_names{
    "debezium",  "relay", "messages",    "symfony-messenger",
    "watermill", "cap",   "masstransit", "spring-modulith"};

/// The defaults for a known outbox layout.
struct source_preset {
  std::string table = "outbox"; ///< empty if it has no fixed name
  /// Precedes the default type in the name of the table.
  std::string topic_prefix;
  source_columns columns;
  status_marks status;
  row_mapping mapping;
  source_settings::completion polling_mode = source_settings::completion::mark;
  /// Tells apart the consumers that share the table, so `where` must have it.
  std::string consumer_column;
  bool predates_serial_order = false; ///< see `source_settings`
};

source_preset preset_named(std::string_view name, source_kind kind);

} // namespace postrider::config
