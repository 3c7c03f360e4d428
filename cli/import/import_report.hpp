#pragma once

#include "cli/client/work_progress.hpp"

#include <map>
#include <string_view>

namespace postrider::app {

struct import_options : client_options {
  bool dry_run = false;
  bool update = false;
};

/// Where an item comes from.
struct import_place {
  std::string label;    ///< such as `line 7`
  std::size_t line = 0; ///< 0 unless it is in a file
};

/// Prints an import's problems as they occur, its progress and its summary.
class import_report {
public:
  explicit import_report(const import_options& options);

  /// `kind` is `tenants`, `endpoints` or `event_types`.
  void count(const std::string& kind, const std::string& outcome);
  void count_generated_secret() { ++generated_secrets_; }
  /// `what` is `rejected`, `differs` or `omitted`.
  void problem(const import_place& place, std::string_view what,
               const std::string& cause);
  /// Prints the summary and returns the exit code.
  int finish(bool complete);

private:
  import_options options_;
  work_progress progress_;
  std::map<std::string, std::map<std::string, std::int64_t>> counts_;
  std::uint64_t endpoints_ = 0;
  std::int64_t problems_ = 0;
  std::int64_t generated_secrets_ = 0;
  bool any_accepted_ = false;
};

} // namespace postrider::app
