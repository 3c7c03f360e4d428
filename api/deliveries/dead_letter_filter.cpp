#include "api/deliveries/dead_letter_filter.hpp"

#include "api/common/names.hpp"
#include "api/common/object_body.hpp"
#include "api/deliveries/status_filter.hpp"
#include "core/public_id.hpp"

namespace postrider::api {

std::variant<store::dead_letter_filter, problem>
read_dead_letter_filter(const query_values& query) {
  store::dead_letter_filter filter;
  filter.tenant = query.find("tenant");
  if (auto refused = read_endpoint_id(query, filter.endpoint))
    return *std::move(refused);
  if (auto refused = read_type_pattern(query, filter.type))
    return *std::move(refused);
  if (auto refused = read_status(query, filter.status))
    return *std::move(refused);
  if (auto refused = read_failure(query, filter.error))
    return *std::move(refused);
  if (auto refused = read_end_reason(query, filter.reason))
    return *std::move(refused);
  if (auto refused = read_span(query, filter.since, filter.until))
    return *std::move(refused);
  return filter;
}

store::dead_letter_filter read_dead_letter_filter(object_reader& body) {
  store::dead_letter_filter filter;
  filter.tenant = body.id("tenant");
  filter.error = body.keyword("error");
  if (filter.error)
    if (auto fault = failure_fault(*filter.error); !fault.empty())
      body.fail("error", "unknown_error", std::move(fault));
  filter.reason = body.keyword("reason");
  if (filter.reason)
    if (auto fault = end_reason_fault(*filter.reason); !fault.empty())
      body.fail("reason", "unknown_reason", std::move(fault));
  filter.type = body.token("type");
  if (filter.type && !is_type_pattern(*filter.type))
    body.fail("type", "bad_type", type_pattern_rule);
  if (const auto code = body.whole("code", 100, 599))
    filter.status = {*code, *code};
  if (const auto text = body.keyword("code_class")) {
    if (filter.status)
      body.fail("code_class", "one_too_many",
                "code and code_class are mutually exclusive");
    filter.status = parse_status_class(*text);
    if (!filter.status)
      body.fail("code_class", "bad_class", "must be 1xx, 2xx, 3xx, 4xx or 5xx");
  }
  if (auto text = body.token("endpoint")) {
    filter.endpoint = parse_endpoint_id(*text);
    if (!filter.endpoint)
      body.fail("endpoint", "bad_id", "must be an id such as ep_…");
  }
  read_span(body, filter.since, filter.until);
  return filter;
}

} // namespace postrider::api
