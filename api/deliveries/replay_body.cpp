#include "api/deliveries/replay_body.hpp"

#include "api/auth/tenancy.hpp"
#include "api/common/names.hpp"
#include "api/common/object_body.hpp"
#include "api/common/rfc3339.hpp"
#include "api/deliveries/status_filter.hpp"
#include "api/openapi/bodies.hpp"
#include "config/nearest.hpp"
#include "core/public_id.hpp"
#include "core/text_encoding.hpp"

#include <algorithm>
#include <cmath>

namespace postrider::api {

namespace {

constexpr std::size_t most_endpoints = 100;
constexpr double lowest_rate = 0.1;
constexpr double highest_rate = 10'000;

void read_endpoint(const std::string& text, const std::string& pointer,
                   std::vector<uuid>& into, faults& found) {
  const auto id = parse_endpoint_id(trim_pasted(text));
  if (!id)
    found.add(pointer, "bad_id", "must be an id such as ep_…");
  else if (std::find(into.begin(), into.end(), *id) == into.end())
    into.push_back(*id);
}

void read_status(object_reader& body, store::replay_filter& into) {
  const auto text = body.keyword("status");
  if (!text)
    return;
  const std::vector<std::string> names{store::replay_choices.begin(),
                                       store::replay_choices.end()};
  const auto found = std::find(names.begin(), names.end(), *text);
  if (found == names.end())
    body.fail("status", "unknown_status",
              "must be failed, cancelled, succeeded, missing or any"
                  + config::did_you_mean(text->substr(0, 64), names));
  else
    into.which = static_cast<store::replay_choice>(found - names.begin());
}

store::replay_filter read_replay_filter(const json_value& value,
                                        faults& found) {
  object_reader body{value, replay_filter_body.names(), found, "/filter"};
  store::replay_filter out;
  out.tenant = body.id("tenant");
  if (const auto endpoint = body.token("endpoint"))
    read_endpoint(*endpoint, body.at("endpoint"), out.endpoints, found);
  out.type = body.token("type");
  if (out.type && !is_type_pattern(*out.type))
    body.fail("type", "bad_type", type_pattern_rule);
  read_status(body, out);
  out.error = body.keyword("error");
  if (out.error)
    if (auto fault = failure_fault(*out.error); !fault.empty())
      body.fail("error", "unknown_error", std::move(fault));
  if (out.error && out.which != store::replay_choice::failed
      && out.which != store::replay_choice::cancelled)
    body.fail("error", "not_together", "requires status failed or cancelled");
  read_span(body, out.since, out.until);
  return out;
}

/// Reads a body with its rate.
template <class Read>
std::variant<replay_wish, problem>
read_wish(const call& request, const std::vector<std::string>& known,
          Read read) {
  auto wish =
      read_object(request, known, [&](object_reader& body, faults& found) {
        replay_wish out;
        read(body, out, found);
        out.rate = body.number("rate_per_second", lowest_rate, highest_rate)
                       .value_or(out.rate);
        return out;
      });
  const auto* wanted = std::get_if<replay_wish>(&wish);
  if (const auto limit = replay_wish{}.rate;
      wanted && request.who.portal && wanted->rate > limit) {
    const auto cause = "must be at most " + std::to_string(std::lround(limit))
                       + " with a portal link";
    return problem{403,
                   "forbidden",
                   "rate_per_second " + cause,
                   {{"/rate_per_second", "not_allowed", cause}}};
  }
  return wish;
}

} // namespace

std::variant<replay_wish, problem> read_replay(const call& request) {
  auto wish =
      read_wish(request, replay_body.names(),
                [](object_reader& body, replay_wish& out, faults& found) {
                  const auto* filter = body.find("filter");
                  if (!filter)
                    body.fail(
                        "filter", "required",
                        "is missing: use {} to select all failed deliveries");
                  else if (filter->kind != json_kind::object)
                    body.wrong_type("filter", "an object");
                  else
                    out.of = read_replay_filter(*filter, found);
                  out.dry_run = body.flag("dry_run").value_or(false);
                });
  if (auto* wanted = std::get_if<replay_wish>(&wish))
    if (auto refused = narrow(request, wanted->of.tenant))
      return *std::move(refused);
  return wish;
}

std::variant<replay_wish, problem> read_event_replay(const call& request) {
  replay_wish everybody;
  everybody.of.which = store::replay_choice::any;
  if (request.request.body.empty())
    return everybody;
  return read_wish(
      request, event_replay_body.names(),
      [](object_reader& body, replay_wish& out, faults& found) {
        out.of.which = store::replay_choice::any;
        const auto* ids = body.find("endpoint_ids");
        if (!ids || ids->kind == json_kind::null)
          return;
        if (ids->kind != json_kind::array)
          return body.wrong_type("endpoint_ids", "an array");
        std::size_t index = 0;
        for (const auto& one : elements_of(*ids)) {
          const auto pointer =
              pointer_to(body.at("endpoint_ids"), std::to_string(index));
          if (++index > most_endpoints)
            return body.fail("endpoint_ids", "too_many",
                             "must contain at most 100 ids; omit it to select "
                             "all subscribed endpoints");
          if (const auto text = plain_text(one, 64, pointer, found))
            read_endpoint(*text, pointer, out.of.endpoints, found);
        }
        if (index == 0)
          body.fail("endpoint_ids", "too_few",
                    "must contain at least one id; omit it to select all "
                    "subscribed endpoints");
      });
}

std::variant<replay_wish, problem> read_recovery(const call& request) {
  if (request.request.body.empty())
    return replay_wish{};
  return read_wish(request, {"since", "until", "rate_per_second"},
                   [](object_reader& body, replay_wish& out, faults&) {
                     read_span(body, out.of.since, out.of.until);
                   });
}

} // namespace postrider::api
