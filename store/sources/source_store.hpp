#pragma once

#include "core/source_settings.hpp"
#include "core/source_status.hpp"
#include "core/uuid.hpp"
#include "store/database.hpp"
#include "store/sources/failure_log.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

struct source_lease {
  std::int64_t epoch = 0;    ///< rises whenever the lease is taken anew
  std::int64_t requests = 0; ///< failed rows to retry or discard
  std::int64_t failed_rows = 0;
  bool slot_lost = false;    ///< and not acknowledged
  bool is_requested = false; ///< by a node that has fewer sources
};

/// One node's leases on sources, and their failed rows. Both use one
/// connection, so a node that lacks it loses its leases. Throws `error`.
class source_store {
public:
  source_store(const database& where, std::string node_name,
               std::chrono::milliseconds lease);
  ~source_store();

  /// Takes or renews the lease, by the database's clock, and stores `status`.
  /// Nothing while another node has it, or has been promised it. The lease ends
  /// early if `node` is proven dead. This and the next two are for one thread.
  std::optional<source_lease> renew(const source_settings& source,
                                    const source_status& status,
                                    const uuid& node = {});
  /// Asks a node that has at least two sources more to release one of these.
  void request_one_of(const std::vector<std::string>& sources);
  void release(const std::string& source);

  /// Writes to the log throw once the lease has another epoch. It may outlive
  /// this object, and the logs of several sources may be used concurrently.
  std::unique_ptr<failure_log> failures(const std::string& source,
                                        std::int64_t epoch) const;

private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

} // namespace postrider::store
