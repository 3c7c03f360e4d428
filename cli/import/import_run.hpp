#pragma once

#include "cli/client/api_session.hpp"
#include "cli/import/import_report.hpp"

#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace postrider::app {

struct import_entry {
  std::string kind; ///< as in `import_report::count`
  import_place place;
  std::string item = {}; ///< JSON: an item of `POST /v1/imports`
  /// If there are any, the item is rejected without being sent.
  std::vector<std::string> errors = {};
  std::vector<std::string> omitted = {}; ///< settings that the item lacks
  /// Gets the server's result, unless the item is rejected.
  std::function<void(std::string_view result)> accepted = {};
};

/// Sends entries to a node in batches, and reports their outcomes in order.
/// Throws `failure`.
class import_run {
public:
  /// Checks that the node accepts imports with this key.
  explicit import_run(const import_options& options);

  /// Runs `read`, which adds the entries, and returns the exit code. Prints the
  /// summary even if it fails.
  int perform(const std::function<void()>& read);

  void add(import_entry entry);
  void flush();

  import_report& report() { return report_; }
  api_session& node() { return node_; }

private:
  std::string send(const std::vector<import_entry>& batch);
  void record(import_entry& entry, std::string_view result);
  void apply_limits(import_entry& entry, std::string_view result);

  import_options options_;
  api_session node_;
  import_report report_;
  std::vector<import_entry> batch_;
  std::size_t batch_bytes_ = 0;
  bool has_sent_ = false;
  std::unordered_set<std::string> new_tenants_;
  /// In a dry run, how much of each limit the earlier items would have used.
  std::unordered_map<std::string, std::int64_t> planned_;
};

} // namespace postrider::app
