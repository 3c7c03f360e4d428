#pragma once

#include "core/queue_settings.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace postrider {

enum class source_kind : std::uint8_t {
  postgresql_outbox,
  mysql_outbox,
  postgresql_replication,
  rabbitmq,
  kafka,
  sqs
};
inline constexpr std::array<std::string_view, 6> source_kind_names{
    "postgresql-outbox", "mysql-outbox", "postgresql-replication",
    "rabbitmq",          "kafka",        "sqs"};

constexpr bool is_queue(source_kind kind) {
  return kind >= source_kind::rabbitmq;
}

/// The column of an outbox table for each role; empty if it has none.
struct source_columns {
  std::string id;
  std::string type;
  std::string payload;
  std::string tenant;
  std::string ordering_key;
  std::string kind; ///< holds `event` or `command`
  std::string headers;
  std::string occurred_at;
  std::vector<std::string> order; ///< rows are read by these, ascending
  std::string published_at;       ///< null until the row is marked
  std::string skip_if;            ///< rows where it is not null are ignored
  // Written only with `mark_delivered`.
  std::string attempts;
  std::string last_error;
  std::string failed_at;

  bool operator==(const source_columns&) const = default;
};

/// A `[[source]]` of the config file, with its preset applied.
struct source_settings {
  std::string name;
  source_kind kind = source_kind::postgresql_outbox;
  std::string url;   ///< may hold a password: never log it
  std::string table; ///< `name` or `schema.name`
  source_columns columns;
  std::string tenant; ///< for rows without one
  /// What happens to a published row. `keep` is for replication only.
  enum class completion : std::uint8_t { mark, remove, keep };
  completion mode = completion::mark;
  /// Whether `mode` applies only once the row's deliveries have succeeded.
  bool mark_delivered = false;
  /// How long marked rows are kept; forever if absent.
  std::optional<std::chrono::milliseconds> retain;
  bool strict = false; ///< a row that cannot be published blocks later rows
  std::chrono::milliseconds poll{200};
  std::string slot; ///< for replication, as is `publication`
  std::string publication;
  queue_settings queue;

  bool operator==(const source_settings&) const = default;
};

} // namespace postrider
