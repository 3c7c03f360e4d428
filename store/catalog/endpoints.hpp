#pragma once

#include "core/http/header.hpp"
#include "core/http/receiver_auth.hpp"
#include "core/uuid.hpp"
#include "store/catalog/health_view.hpp"
#include "store/catalog/history.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// Shown to receivers that ask for one (mutual TLS); empty: none.
struct certificate_fields {
  std::string chain; ///< in PEM
  std::string key;   ///< in PEM; never shown again
};

/// What a caller may set of an endpoint. In a change, what is absent stays.
struct endpoint_fields {
  std::optional<std::string> url;
  std::optional<std::string> description;
  std::optional<std::vector<std::string>> types; ///< subscription patterns
  std::optional<std::string> ordering;           ///< `none` | `fifo`
  std::optional<std::string> ordering_key;       ///< `endpoint` | `event`
  std::optional<std::string> retry;              ///< `read_retry_policy`
  std::optional<std::vector<header>> headers;
  std::optional<int> max_in_flight;
  std::optional<double> rate;                ///< attempts a second; 0: any
  std::optional<std::string> retry_statuses; ///< empty: the usual ones
  std::optional<std::string> health_policy;  ///< its name
  std::optional<std::chrono::milliseconds> timeout; ///< 0: the node's
  std::optional<std::chrono::milliseconds> connect_timeout;
  std::optional<std::string> signature; ///< `parse_signature_scheme`
  std::optional<auth_members> auth;     ///< empty: none
  std::optional<certificate_fields> certificate;
};

struct endpoint_row {
  uuid id;
  std::string tenant;
  std::string uid;
  std::string url;
  std::string description;
  std::vector<std::string> types;
  std::string ordering;
  std::string ordering_key;
  std::string retry;
  std::vector<header> headers;
  int max_in_flight = 0;
  std::optional<double> rate;
  std::string retry_statuses; ///< empty: the usual ones
  std::string health_policy;
  health_view health;
  std::chrono::milliseconds timeout{0}; ///< 0: the node's
  std::chrono::milliseconds connect_timeout{0};
  std::string signature;
  auth_members auth;       ///< masked
  std::string certificate; ///< the chain; empty: none
  std::int64_t version = 0;
  time_ms created_at;
  time_ms updated_at;
};

/// Of a new endpoint.
enum class first_state : std::uint8_t { enabled, disabled };

} // namespace postrider::store
