#pragma once

#include "actors/messages.hpp"
#include "store/queue/reader.hpp"

#include <random>

namespace postrider::actors {

/// Loads the events and endpoints of the reader's queries. Every tenant waits
/// for each query, so one loads about `tenant_share` bytes of a tenant's event
/// headers, and as much of its endpoints' settings; at least one event and one
/// endpoint with its order group. It names the rest as skipped.
class content_loader {
public:
  static constexpr std::size_t tenant_share = 1 << 20;

  void load_events(store::reader& from, const content_query& asked,
                   contents& into) const;
  /// Adds the other members of their order groups, whose settings matter too.
  void load_endpoints(store::reader& from, const content_query& asked,
                      contents& into);
  /// The first changes after `version`: about `tenant_share` bytes in all.
  endpoint_changes load_changes(store::reader& from, std::int64_t version,
                                int limit) const;

private:
  std::minstd_rand dice_{1};
};

} // namespace postrider::actors
