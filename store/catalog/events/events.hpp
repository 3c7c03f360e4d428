#pragma once

#include "core/http/header.hpp"
#include "core/model.hpp"
#include "core/uuid.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/history.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

struct event_row {
  uuid id;
  std::string tenant;
  std::string key;
  std::string type;
  event_kind kind = event_kind::event;
  std::string content_type;
  std::vector<header> headers;
  std::string ordering_key;
  std::string correlation_id;
  std::string producer;
  std::string schema_version;
  std::optional<time_ms> occurred_at;
  time_ms accepted_at;
  std::int64_t size = 0;
  int deliveries = 0;
  std::optional<time_ms> erased_at; ///< its payload is gone since then
  std::optional<time_ms> deliver_at = {};
  std::optional<time_ms> expires_at = {};
  bool expired = false; ///< it was not erased, but outlived its lifetime
  std::optional<std::chrono::seconds> own_lifetime = {};
};

struct payload_row {
  std::string bytes;
  std::string content_type;
};

std::optional<event_row> find_event(catalog& db, const uuid& id);
/// By the caller's own id.
std::optional<event_row> find_event_by_key(catalog& db,
                                           const std::string& tenant,
                                           const std::string& key);
std::optional<payload_row> find_payload(catalog& db, const uuid& id);
/// Erases its payload and headers, and what receivers have answered to it;
/// ends its open deliveries. False when there is no such event. (H-06)
bool erase_payload(catalog& db, const uuid& event);
/// Whether any of its deliveries, replays included, is in the queue.
bool has_open_deliveries(catalog& db, const uuid& event);
/// Erases the responses to all of its deliveries.
void erase_responses(catalog& db, const uuid& event);
/// Erases the response body of one attempt.
void erase_response(catalog& db, const attempt_row& attempt);
/// Newest first, below `before`. Looks at a bounded number of events, so
/// a page may hold few and still have a next one.
struct event_page {
  std::vector<event_row> rows;
  std::optional<uuid> next; ///< nothing: no more
};
event_page list_events(catalog& db, const event_filter& filter,
                       const std::optional<uuid>& before, int limit);
/// Those of them that are there.
std::vector<event_row> list_events(catalog& db, const std::vector<uuid>& ids);

/// Those of them whose deliveries have all ended; in one question.
std::vector<uuid> ended_events(catalog& db, const std::vector<uuid>& of);

} // namespace postrider::store
