#pragma once

#include "api/api_client.hpp"
#include "cli/import/import_svix.hpp"

#include <mutex>
#include <set>
#include <vector>

namespace postrider::app {

struct svix_response {
  std::string body;  ///< a JSON object
  std::string error; ///< never quotes the response
  bool transient = false;
};

/// Reads from a Svix server, retrying rate limits and server errors.
/// Thread-safe. Throws `failure` if the server is unreachable, rejects the
/// token or has failed 20 requests.
class svix_source {
public:
  using page_handler = std::function<void(std::vector<std::string> rows)>;

  explicit svix_source(const svix_import_options& options);

  svix_response get(const std::string& path);
  /// For a route that only some editions or plans have: `{}` if it is missing.
  svix_response get_optional(const std::string& parent,
                             const std::string& route);
  /// Reads a list, oldest first. `path` ends in `?` or `&`. `first` is the
  /// response for `first_page(path)`. Returns the last response.
  svix_response each_page(const std::string& path, svix_response first,
                          const page_handler& take);
  static std::string first_page(const std::string& path);

private:
  api_answer request(const std::string& path);

  std::string url_;
  bool verbose_;
  api_client client_;
  std::mutex mutex_;
  std::chrono::steady_clock::time_point not_before_;
  std::set<std::string> missing_routes_;
  int failures_ = 0;
};

} // namespace postrider::app
