#pragma once

#include "api/api_client.hpp"
#include "bench/load/scenarios/age/cost_ledger.hpp"
#include "store/bench/aged_database.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace postrider::app {

/// What to do when a list returns a short page and a cursor, because its time
/// is up. How much it has read by then depends on the machine's load, so a
/// baseline has to fill the page.
enum class short_pages : std::uint8_t { accept, fill };

/// Requests for every read route of the route table: one for each sample of
/// its resource, and one for each value of each filter in the node's OpenAPI
/// document.
class read_routes {
public:
  /// Also creates the resources that the history lacks.
  read_routes(api_client& api, const store::history_samples& history);

  /// Each request is one call in the ledger. Throws if one gets no response.
  void call_all(api_client& api, cost_ledger& ledger, short_pages how);
  /// The routes that no request has succeeded on.
  const std::set<std::string>& unmeasured() const { return unmeasured_; }

private:
  /// Pairs of a label, which is the same in every database, and a value.
  using samples = std::vector<std::pair<std::string, std::string>>;

  struct request {
    std::string route;
    std::string variant;
    std::string target;
    std::string body = {}; ///< if set, it is a POST
  };

  void collect_samples(api_client& api, const store::history_samples& history);
  /// The route's path for each sample of its last placeholder.
  samples paths_of(std::string path);

  std::map<std::string, samples> samples_; ///< by the name of a parameter
  std::vector<request> requests_;
  std::set<std::string> unmeasured_;
};

} // namespace postrider::app
