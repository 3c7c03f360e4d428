#pragma once

#include "core/crypto/ca_bundle.hpp"
#include "core/endpoint_fields.hpp"
#include "core/health/health.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace postrider {

/// The syntax of a text field. Unlike a `choice`, a `policy` is checked only by
/// the server, whose list of names may be newer than a client's.
enum class text_kind : std::uint8_t {
  plain,
  name,
  choice,
  policy,
  url,
  retry,
  statuses,
  success_statuses,
  signature,
  ordering_key,
  members, ///< an object of texts
  filter,
  batch,
  request_template,
  certificates ///< in PEM
};

/// Lists (types, headers) have their own SQL; other fields are plain columns.
template <class T>
concept scalar_field =
    !std::is_same_v<
        T, std::vector<std::string>> && !std::is_same_v<T, std::vector<header>>;

/// Describes a field. Its type is that of its struct member: `int`, `double`,
/// `bool`, `std::string`, `milliseconds` (seconds in JSON) or a list.
struct endpoint_field {
  std::string_view name;
  std::string_view option;
  std::string_view help; ///< for --help and OpenAPI
  double min = 0;
  double max = 255; ///< for text, the length in bytes
  text_kind kind = text_kind::plain;
  std::vector<std::string_view> choices = {};
  /// If set, zero or empty is null in SQL and JSON. Completes "Null if ...".
  std::string_view null_if = {};
  std::string_view column = name; ///< also the name in the audit log
  bool required = false;

  bool nullable() const { return !null_if.empty(); }
  /// Whether the text is that of a JSON object.
  bool is_object() const {
    return kind == text_kind::members || kind == text_kind::filter
           || kind == text_kind::batch || kind == text_kind::request_template;
  }
  template <scalar_field T>
  bool is_null(const T& value) const {
    return nullable() && value == T{};
  }
};

/// Converts a member of `endpoint_values` to its type in `endpoint_fields`.
template <class T>
T value_or_zero(const T& value) {
  return value;
}
template <class T>
T value_or_zero(const std::optional<T>& value) {
  return value.value_or(T{});
}

/// The table of endpoint fields, without secrets and credentials. Calls `row`
/// with each `endpoint_field` and the matching member of every struct given.
void for_each_endpoint_field(auto row, auto&&... structs) {
  row({.name = "url",
       .option = "--target",
       .help = "Destination URL; must pass SSRF protection",
       .max = 2048,
       .kind = text_kind::url,
       .required = true},
      structs.url...);
  row({.name = "target",
       .option = "--target-setting",
       .help = "Settings of a broker endpoint, such as its exchange",
       .max = 4096,
       .kind = text_kind::members,
       .null_if = "the endpoint has none"},
      structs.target...);
  row({.name = "types",
       .option = "--types",
       .help =
           "Event types, such as order.paid, order.* or *; required on create",
       .required = true},
      structs.types...);
  row({.name = "filter",
       .option = "--filter",
       .help = "EventBridge event pattern over payload, headers, type and kind "
               "that "
               "an event must match",
       .kind = text_kind::filter,
       .null_if = "every event of the endpoint's types is delivered"},
      structs.filter...);
  row({.name = "description",
       .option = "--description",
       .help = "Human-readable label",
       .max = 1024},
      structs.description...);
  row({.name = "ordering",
       .option = "--ordering",
       .help = "With fifo, first attempts are sent one at a time, in order; "
               "with strict, a failed delivery also blocks later ones",
       .kind = text_kind::choice,
       .choices = {"none", "fifo", "strict"}},
      structs.ordering...);
  row({.name = "ordering_key",
       .option = "--ordering-key",
       .help = "Ordering scope: endpoint, event (each event's ordering key), "
               "header:NAME or json:/POINTER",
       .kind = text_kind::ordering_key},
      structs.ordering_key...);
  row({.name = "gap_timeout_seconds",
       .option = "--gap-timeout",
       .help = "With strict ordering, how long a delivery waits for a failed "
               "one; 0 means no limit",
       .max = max_gap_timeout.count(),
       .column = "gap_timeout_ms"},
      structs.gap_timeout...);
  row({.name = "order_group",
       .option = "--order-group",
       .help = "A tenant's endpoints in one group share their streams",
       .max = 128,
       .kind = text_kind::name,
       .null_if = "the endpoint is in no group"},
      structs.order_group...);
  row({.name = "commit_order",
       .option = "--commit-order",
       .help = "Wait for open transactions that may still commit an earlier "
               "event"},
      structs.commit_order...);
  row({.name = "stream_sequence",
       .option = "--stream-sequence",
       .help = "Number the deliveries of each stream 1, 2, 3 and so on"},
      structs.stream_sequence...);
  row({.name = "format",
       .option = "--format",
       .help = "Request body: the payload itself, or an envelope around it",
       .kind = text_kind::choice,
       .choices = {"raw", "envelope", "standard", "cloudevents",
                   "cloudevents-binary", "envelope-typed"}},
      structs.format...);
  row({.name = "batch",
       .option = "--batch",
       .help = "Send several events per request, limited by max_events, "
               "max_bytes and max_wait_ms",
       .kind = text_kind::batch,
       .null_if = "each request has one event"},
      structs.batch...);
  row({.name = "profile",
       .option = "--profile",
       .help = "A built-in or configured set of values for the fields that are "
               "not given, such as svix",
       .max = 64,
       .kind = text_kind::name,
       .null_if = "the endpoint has no profile"},
      structs.profile...);
  row({.name = "retry",
       .option = "--retry",
       .help = "Retry policy name, or a backoff schedule such as \"5s 1m 1h "
               "attempts=5 jitter=20%\"",
       .max = 1024,
       .kind = text_kind::retry},
      structs.retry...);
  row({.name = "headers",
       .option = "--header",
       .help = "Up to 50 custom headers"},
      structs.headers...);
  row({.name = "max_in_flight",
       .option = "--max-in-flight",
       .help = "Maximum concurrent requests",
       .min = 1,
       .max = 1000},
      structs.max_in_flight...);
  row({.name = "rate",
       .option = "--rate",
       .help = "Maximum requests per second",
       .min = 0.001,
       .max = 100'000,
       .null_if = "the endpoint has no rate limit"},
      structs.rate...);
  row({.name = "retry_statuses",
       .option = "--retry-statuses",
       .help = "Statuses to retry, such as 408,429,500-599,!501",
       .kind = text_kind::statuses,
       .null_if = "the default status codes are retried"},
      structs.retry_statuses...);
  row({.name = "health_policy",
       .option = "--health-policy",
       .help = "Circuit breaker policy, such as default or shop",
       .kind = text_kind::policy,
       .choices = health_policy_names()},
      structs.health_policy...);
  row({.name = "signature",
       .option = "--signature",
       .help = "Signature scheme, such as \"v1 v1a\" or \"header=X-Signature "
               "stamp=s\"",
       .max = 1024,
       .kind = text_kind::signature},
      structs.signature...);
  row({.name = "timeout_seconds",
       .option = "--request-timeout",
       .help = "Timeout for the entire request",
       .min = 1,
       .max = 60,
       .null_if = "the node's default applies",
       .column = "timeout_ms"},
      structs.timeout...);
  row({.name = "connect_timeout_seconds",
       .option = "--connect-timeout",
       .help = "Connect timeout",
       .min = 0.1,
       .max = 60,
       .null_if = "the node's default applies",
       .column = "connect_timeout_ms"},
      structs.connect_timeout...);
  row({.name = "http2",
       .option = "--http2",
       .help = "Offer HTTP/2 to an https receiver; false always uses HTTP/1.1"},
      structs.http2...);
  row({.name = "method",
       .option = "--method",
       .help = "HTTP method",
       .kind = text_kind::choice,
       .choices = {"POST", "PUT", "PATCH"}},
      structs.method...);
  row({.name = "template",
       .option = "--template",
       .help =
           "Request headers and body, with placeholders such as ${payload.id}",
       .kind = text_kind::request_template,
       .null_if = "the payload is sent unchanged"},
      structs.request_template...);
  row({.name = "success_statuses",
       .option = "--success-statuses",
       .help = "Statuses that count as success, such as 2xx,302; every 2xx "
               "always does",
       .kind = text_kind::success_statuses,
       .null_if = "only 2xx counts as success"},
      structs.success_statuses...);
  row({.name = "retry_any_error",
       .option = "--retry-any-error",
       .help = "Also retry when no request could be sent, such as after a "
               "blocked address or a template failure"},
      structs.retry_any_error...);
  row({.name = "ca_certificate",
       .option = "--ca-certificate",
       .help = "Certificate authorities to trust for this endpoint, in PEM",
       .max = ca_bundle::max_input_size,
       .kind = text_kind::certificates,
       .null_if = "only the node's certificate authorities are trusted"},
      structs.ca_certificate...);
}

} // namespace postrider
