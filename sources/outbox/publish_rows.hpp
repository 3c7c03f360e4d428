#pragma once

#include "core/ingest.hpp"
#include "core/source_status.hpp"
#include "sources/outbox/row_event.hpp"

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace postrider::sources {

/// Runs on the caller's thread while a commit is in progress. May be empty.
using during_commit = std::function<void()>;

/// The node's ingest pipeline, as blocking calls.
struct ingest_port {
  std::function<bool(const std::string& tenant)> admit;
  std::function<ingest_answer(std::vector<new_event>, const during_commit&)>
      submit;
  /// Whether the tenant has parked rows, which its later ones must not pass.
  std::function<bool(const std::string& tenant)> is_parked = {};
  /// The estimated work for one of its events; see `ingest_costs`.
  std::function<std::int64_t(const std::string& tenant)> work_of = {};
  /// Called when a tenant's rows wait because of their work.
  std::function<void(const std::string& tenant)> on_throttled = {};
};

/// The row is published, unless it has failed, is skipped or has to be parked.
struct row_outcome {
  std::string failure; ///< the reason
  bool duplicate = false;
  bool unmatched = false;      ///< newly published, and no endpoint receives it
  bool skipped = false;        ///< a tombstone that makes no valid event
  std::string parked_for = {}; ///< its tenant, if that `is_parked`
};

/// The rate limit, quota or share that a row has to wait for.
struct tenant_limit {
  std::string tenant;
  bool is_quota = false;
};

struct batch_outcome {
  /// For a prefix of the rows; the others have to be offered again. In a strict
  /// source only the last one can be a failure.
  std::vector<row_outcome> rows;
  /// `throttled` or `failing` if the next row has to wait for some time.
  source_state state = source_state::running;
  std::string error = {};
  std::optional<tenant_limit> limit = {}; ///< if that is why it stopped
};

bool has_several_tenants(const source_settings& source);

/// Publishes rows in their order, in one commit, or none if no row can be
/// published.
batch_outcome publish_rows(std::span<const store::outbox_row> rows,
                           const source_settings& source,
                           const event_rules& rules, const ingest_port& ingest,
                           const during_commit& meanwhile = {});

} // namespace postrider::sources
