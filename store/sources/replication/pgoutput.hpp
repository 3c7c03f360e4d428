#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

/// The messages of a logical replication stream that uses version 1 of the
/// `pgoutput` protocol.
namespace postrider::store::pgoutput {

/// A position in the write-ahead log.
using lsn = std::uint64_t;

struct keepalive {
  lsn sent = 0; ///< every transaction that committed before it has been sent
};

struct begin {
  std::chrono::sys_time<std::chrono::milliseconds> committed_at;
  std::uint32_t transaction = 0;
};

struct commit {
  lsn end = 0;
};

/// Precedes a table's first row, and its first row after a schema change.
struct relation {
  struct column {
    std::string_view name;
    std::uint32_t type = 0;
  };
  std::uint32_t id = 0;
  std::string_view schema;
  std::string_view name;
  std::vector<column> columns;
};

struct value {
  enum class form : std::uint8_t { text, null, omitted };
  form is = form::null;
  std::string_view text;
};

struct insert {
  std::uint32_t relation = 0;
  std::vector<value> values;
};

/// An update, delete, truncate, type, origin or custom message.
struct ignored {};

using message =
    std::variant<keepalive, begin, commit, relation, insert, ignored>;

/// Reads the contents of one CopyData message, to which the views in the result
/// point. Returns nothing if it is malformed or of an unknown kind.
std::optional<message> parse(std::string_view bytes);

/// The status update that lets the slot advance to `flushed`, unless that is 0.
std::string status_update(lsn written, lsn flushed, bool request_reply,
                          std::chrono::system_clock::time_point now);

} // namespace postrider::store::pgoutput
