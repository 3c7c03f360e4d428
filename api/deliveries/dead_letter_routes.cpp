#include "api/common/object_body.hpp"
#include "api/deliveries/dead_letter_filter.hpp"
#include "api/deliveries/delivery_list.hpp"
#include "api/deliveries/delivery_schemas.hpp"
#include "api/routes.hpp"

#include <limits>

namespace postrider::api {

namespace {

std::vector<member> filter_members() {
  return {
      {"tenant", an_own_id, ""},
      {"endpoint", id_of_kind("ep"), ""},
      {"type", text_up_to(255), "Event type or pattern, such as `order.*`."},
      {"code", whole_number(100, 599),
       "HTTP status code of the last response."},
      {"code_class", one_of({"1xx", "2xx", "3xx", "4xx", "5xx"}), ""},
      {"error", text_up_to(255), "Error code, such as `http_5xx`."},
      {"reason", one_of(end_reasons()), "Why the delivery was dead-lettered."},
      {"since", a_time, "Dead-lettered at or after this time."},
      {"until", a_time, "Dead-lettered before this time."}};
}

std::vector<member> order_members() {
  auto out = filter_members();
  out.insert(
      out.end(),
      {{"expect_count", whole_number(0, std::numeric_limits<int>::max()),
        "The `count` from the summary with the same filter. Nothing is changed "
        "if the actual count differs. Required unless `cursor` is set."},
       {"cursor", a_text, "`next_cursor` from the previous response."}});
  return out;
}

const shape dead_letter_order_body{
    "DeadLetterOrder",
    "A dead letter filter and the expected number of matches.",
    order_members()};

std::vector<member> retry_members() {
  auto out = order_members();
  out.push_back({"reset", a_flag,
                 "Restart the retry schedule instead of allowing three more "
                 "attempts."});
  return out;
}

const shape dead_letter_retry_body{
    "DeadLetterRetry",
    "A dead letter filter and the expected number of matches.",
    retry_members()};

constexpr std::string_view list_of_dead_letters = "dead-letters";
constexpr std::string_view walk_name = "dead-letter-walk";

/// What a caller wants to have done with which.
struct order {
  store::dead_letter_filter filter;
  std::int64_t expected = 0;
  bool reset = false;
  std::optional<store::dead_letter_place> from;
};

std::variant<order, problem> read_order(const call& request) {
  auto read = read_object(
      request, request.chosen->spec.body->names(),
      [](object_reader& body, faults&) {
        order wanted;
        wanted.filter = read_dead_letter_filter(body);
        const auto expected =
            body.whole("expect_count", 0, std::numeric_limits<int>::max());
        if (const auto cursor = body.token("cursor")) {
          const auto key = read_cursor(walk_name, *cursor);
          if (const auto numbers = key ? numbers_of(*key, 2) : std::nullopt)
            wanted.from = {(*numbers)[0], (*numbers)[1]};
          else
            body.fail("cursor", "bad_cursor", "must be a next_cursor value");
        } else if (!body.present("expect_count")) {
          body.fail("expect_count", "required",
                    "is missing: use the count from GET "
                    "/v1/dead-letters/summary with the same filter");
        }
        wanted.reset = body.flag("reset").value_or(false);
        wanted.expected = expected.value_or(0);
        return wanted;
      });
  if (auto* wanted = std::get_if<order>(&read))
    if (auto refused = narrow(request, wanted->filter.tenant))
      return *std::move(refused);
  return read;
}

void carry_out(call& request, store::catalog& db,
               store::dead_letter_action action, const order& wanted) {
  auto from = wanted.from;
  if (!from) {
    std::int64_t count = 0;
    from = store::count_dead_letters(db, wanted.filter, wanted.expected, count);
    if (!from)
      return answer(request,
                    problem{409, "count_changed",
                            "the filter matches " + std::to_string(count)
                                + " dead letters, but expect_count is "
                                + std::to_string(wanted.expected)
                                + "; nothing was changed"});
  }
  const auto result =
      store::treat_dead_letters(db, action, wanted.filter, *from);
  const bool retry = action != store::dead_letter_action::purge;
  if (retry && result.done > 0)
    request.on->engine.changed();
  json_writer out;
  out.begin_object();
  out.key(retry ? "retried" : "purged").number(result.done);
  out.key("skipped").number(result.skipped);
  out.key("has_more").boolean(result.next.has_value());
  out.key("next_cursor");
  if (result.next)
    out.string(make_cursor(
        walk_name, key_of({result.next->moment, result.next->delivery})));
  else
    out.null();
  out.end_object();
  answer_json(request, 200, std::move(out));
}

void treat(call_ptr request, store::dead_letter_action action) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  auto wanted = read_order(*request);
  if (auto* refused = std::get_if<problem>(&wanted))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request), [action, wanted = std::get<order>(wanted)](
                                    call& of, store::catalog& db) {
    carry_out(of, db, wanted.reset ? store::dead_letter_action::reset : action,
              wanted);
  });
}

std::variant<store::delivery_filter, problem>
read_listed(const query_values& query) {
  auto dead = read_dead_letter_filter(query);
  if (auto* refused = std::get_if<problem>(&dead))
    return std::move(*refused);
  store::delivery_filter out;
  out.dead = std::get<store::dead_letter_filter>(std::move(dead));
  out.tenant = out.dead.tenant;
  out.endpoint = out.dead.endpoint;
  out.type = out.dead.type;
  out.status = out.dead.status;
  out.state = state_of(out.dead);
  out.replayed = false;
  if (auto refused = read_include(query, out))
    return *std::move(refused);
  return out;
}

void get_dead_letters(call_ptr request) {
  answer_list(std::move(request), {list_of_dead_letters, 1}, read_listed,
              deliveries_of, write_dead_letter);
}

constexpr int max_summary_examine = 1'000'000;

void get_dead_letter_summary(call_ptr request) {
  auto query = read_query(*request);
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  auto filter = read_dead_letter_filter(std::get<query_values>(query));
  if (auto* refused = std::get_if<problem>(&filter))
    return answer(*request, std::move(*refused));
  std::optional<int> examine;
  if (auto refused = read_integer(std::get<query_values>(query), "examine", 1,
                                  max_summary_examine, examine))
    return answer(*request, *std::move(refused));
  ask_store(
      std::move(request), [filter = std::get<store::dead_letter_filter>(filter),
                           examine](call& of, store::catalog& db) {
        const auto summary = store::summarize_dead_letters(db, filter, examine);
        json_writer out;
        out.begin_object().key("count").number(summary.count);
        out.key("groups").number(summary.groups);
        if (summary.counted_since)
          out.key("counted_since").string(to_rfc3339(*summary.counted_since));
        out.key("data").begin_array();
        for (const auto& one : summary.first) {
          out.begin_object();
          out.key("endpoint").string(endpoint_public_id(one.endpoint));
          out.key("tenant").string(one.tenant);
          out.key("error").string(one.error);
          out.key("count").number(one.count);
          out.key("oldest_at").string(to_rfc3339(one.oldest));
          out.key("newest_at").string(to_rfc3339(one.newest));
          out.end_object();
        }
        out.end_array().key("by_error").begin_array();
        for (const auto& cause : summary.by_error) {
          out.begin_object();
          out.key("error").string(cause.error);
          out.key("count").number(cause.count);
          out.key("endpoints").number(cause.endpoints);
          out.key("oldest_at").string(to_rfc3339(cause.oldest));
          out.key("newest_at").string(to_rfc3339(cause.newest));
          out.end_object();
        }
        out.end_array().end_object();
        answer_json(of, 200, std::move(out));
      });
}

void retry_dead_letters(call_ptr request) {
  treat(std::move(request), store::dead_letter_action::retry);
}

void purge_dead_letters(call_ptr request) {
  treat(std::move(request), store::dead_letter_action::purge);
}

std::vector<member> listed_members() {
  auto out = filter_members();
  out.push_back(included_details());
  return out;
}

std::vector<member> summary_members() {
  auto out = filter_members();
  out.push_back({"examine", whole_number(1, max_summary_examine),
                 "Count only among about this many of the latest failed "
                 "deliveries, which is faster."});
  return out;
}

std::vector<member> dead_letter_members() {
  auto out = delivery_members();
  out.push_back({"error", a_text, "Error code.", always});
  return out;
}

const shape dead_letter_shown{"DeadLetter", "", dead_letter_members()};

const shape summary_shown{
    "DeadLetterSummary",
    "",
    {{"count", a_count, "Total number of dead letters in all groups.", always},
     {"groups", a_count, "Total number of groups.", always},
     {"counted_since", a_time,
      "Set if `examine` left out dead letters before this time."},
     {"data",
      list_of(object_of({{"endpoint", id_of_kind("ep"), "", always},
                         {"tenant", a_text, "", always},
                         {"error", a_text, "", always},
                         {"count", a_count, "", always},
                         {"oldest_at", a_time, "", always},
                         {"newest_at", a_time, "", always}})),
      "The largest groups.", always},
     {"by_error",
      list_of(object_of({{"error", a_text, "", always},
                         {"count", a_count, "", always},
                         {"endpoints", a_count,
                          "Number of endpoints with this error.", always},
                         {"oldest_at", a_time, "", always},
                         {"newest_at", a_time, "", always}})),
      "Totals for every error, largest first.", always}}};

shape progress_of(std::string name, std::string what) {
  return {
      std::move(name),
      "Each request processes a limited batch; continue with `next_cursor`.",
      {{std::move(what), a_count, "", always},
       {"skipped", a_count,
        "Dead letters that changed concurrently or can no longer be retried.",
        always},
       {"has_more", a_flag, "", always},
       {"next_cursor", or_null(a_text), "", always}}};
}

const shape retried = progress_of("RetriedDeadLetters", "retried");
const shape purged = progress_of("PurgedDeadLetters", "purged");

} // namespace

std::vector<route> dead_letter_routes() {
  return {
      {"GET", "/v1/dead-letters", get_dead_letters, scope::read,
       belongs::to_filter,
       operation{.id = "list_dead_letters",
                 .summary = "List dead letters, newest first",
                 .query = listed_members(),
                 .answer = &dead_letter_shown,
                 .page = true}},
      {"GET", "/v1/dead-letters/summary", get_dead_letter_summary, scope::read,
       belongs::to_filter,
       operation{.id = "summarize_dead_letters",
                 .summary = "Count dead letters by endpoint and error",
                 .query = summary_members(),
                 .answer = &summary_shown}},
      {"POST", "/v1/dead-letters/retry", retry_dead_letters, scope::manage,
       belongs::to_filter,
       operation{
           .id = "retry_dead_letters",
           .summary = "Retry dead letters in bulk",
           .body = &dead_letter_retry_body,
           .body_restricts = true,
           .example = R"({"tenant":"acme","expect_count":0})",
           .answer = &retried,
           .refusals = {{409, "count_changed"}, {409, "upgrade_in_progress"}}}},
      {"POST", "/v1/dead-letters/purge", purge_dead_letters, scope::manage,
       belongs::to_filter,
       operation{.id = "purge_dead_letters",
                 .summary = "Purge dead letters in bulk",
                 .body = &dead_letter_order_body,
                 .body_restricts = true,
                 .example = R"({"tenant":"acme","expect_count":0})",
                 .answer = &purged,
                 .refusals = {{409, "count_changed"}}}},
  };
}

} // namespace postrider::api
