#pragma once

#include "core/http/header.hpp"
#include "core/http/receiver_auth.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

// A new field is a member of `endpoint_settings` and of `endpoint_fields`, and
// a row in core/endpoint_field_table.hpp. Its initializer is the value that
// `null` restores, and must equal the column's default.
namespace postrider {

inline constexpr std::chrono::seconds max_gap_timeout = std::chrono::days{7};

/// The fields that the engine's `endpoint` inherits as they are stored.
struct endpoint_settings {
  int max_in_flight = 32;
  std::optional<double> rate;
  std::string health_policy = "default";
  std::chrono::milliseconds timeout{0}; ///< 0: the node's default
  std::chrono::milliseconds connect_timeout{0};
  std::chrono::milliseconds gap_timeout{60'000}; ///< 0: no limit
  bool commit_order = false;
  bool stream_sequence = false;
  std::string format = "raw";
  std::string profile;
  bool http2 = true;
  std::string method = "POST";
  bool retry_any_error = false;
};

/// All stored fields. The engine parses the ones added here, or ignores them.
struct endpoint_values : endpoint_settings {
  std::string url;
  std::string description;
  std::vector<std::string> types;
  std::string ordering = "fifo";
  std::string ordering_key = "endpoint";
  std::string order_group;
  std::string retry = "default";
  std::vector<header> headers;
  std::string retry_statuses;
  std::string signature = "v1";
  std::string target; ///< a JSON object of texts; empty: none
  std::string filter; ///< an event pattern; empty: none
  std::string batch;  ///< `batch_limits` as JSON; empty: none
  /// JSON, with credentials masked; empty: none.
  std::string request_template;
  std::string success_statuses;
  std::string ca_certificate; ///< PEM; empty: none
};

/// A client certificate for mutual TLS, in PEM.
struct certificate_fields {
  std::string chain;
  std::string key;
};

/// The input of a create or update. Absent fields are unchanged; zero or an
/// empty value clears a nullable field or a credential.
struct endpoint_fields {
  std::optional<std::string> url;
  std::optional<std::string> description;
  std::optional<std::vector<std::string>> types;
  std::optional<std::string> ordering;
  std::optional<std::string> ordering_key;
  std::optional<std::string> retry;
  std::optional<std::vector<header>> headers;
  std::optional<int> max_in_flight;
  std::optional<double> rate;
  std::optional<std::string> retry_statuses;
  std::optional<std::string> health_policy;
  std::optional<std::chrono::milliseconds> timeout;
  std::optional<std::chrono::milliseconds> connect_timeout;
  std::optional<std::string> signature;
  std::optional<auth_members> auth;
  std::optional<certificate_fields> certificate;
  std::optional<std::chrono::milliseconds> gap_timeout = {};
  std::optional<std::string> order_group = {};
  std::optional<bool> commit_order = {};
  std::optional<bool> stream_sequence = {};
  std::optional<std::string> format = {};
  std::optional<std::string> profile = {};
  std::optional<std::string> target = {};
  std::optional<std::string> filter = {};
  std::optional<std::string> batch = {};
  std::optional<bool> http2 = {};
  std::optional<std::string> method = {};
  std::optional<std::string> request_template = {};
  std::optional<std::string> success_statuses = {};
  std::optional<bool> retry_any_error = {};
  std::optional<std::string> ca_certificate = {};
  /// JSON, if `health_policy` is not built in.
  std::optional<std::string> health_rules = {};
  /// The fields and `headers/NAME`s that `profile` supplied, separated by
  /// spaces.
  std::optional<std::string> profile_fields = {};
  bool auth_from_url = false; ///< `auth` was given as `user:password@`
  // Only Svix routes change these two.
  std::optional<std::string> uid = {};
  std::optional<std::string> metadata = {}; ///< a JSON object
};

} // namespace postrider
