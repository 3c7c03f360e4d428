#pragma once

#include "core/http/header.hpp"
#include "core/model.hpp"
#include "core/uuid.hpp"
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
  std::optional<time_ms> erased_at; ///< its payload and its headers
};

struct payload_row {
  std::string bytes;
  std::string content_type;
};

} // namespace postrider::store
