#include "api/common/names.hpp"
#include "api/events/event_body.hpp"
#include "api/events/ingest_answers.hpp"
#include "api/routes.hpp"
#include "api/svix/parts.hpp"
#include "api/svix/views.hpp"

#include <algorithm>

namespace postrider::api::svix {

namespace {

const std::vector<std::string> message_members{"eventType",
                                               "payload",
                                               "eventId",
                                               "application",
                                               "channels",
                                               "deliverAt",
                                               "payloadRetentionHours",
                                               "payloadRetentionPeriod",
                                               "tags",
                                               "transformationsParams"};

/// As much of payloads as one page holds; what follows is on the next one.
constexpr std::size_t most_payload = 4 * 1024 * 1024;

new_event read_message(object_reader& body, const call& request,
                       faults& found) {
  new_event out;
  out.tenant = request.parameter;
  out.type = body.required_text("eventType");
  if (!out.type.empty() && !is_event_type(out.type))
    body.fail("eventType", "bad_type",
              "must be dot-separated segments of A-Z a-z 0-9 _");
  out.key = body.text("eventId").value_or("");
  body.check_id("eventId", out.key);
  if (const auto* payload = body.find("payload"))
    out.payload = payload->text;
  else
    body.fail("payload", "required", "is missing");
  const auto most = request.on->options.max_body;
  if (out.payload.size() > most)
    found.add_oversized(body.at("payload"), most);
  refuse_unkept(body, {"application", "channels", "deliverAt",
                       "payloadRetentionHours", "payloadRetentionPeriod",
                       "tags", "transformationsParams"});
  return out;
}

/// The client sends a key with every call. An id of the caller's says more.
std::optional<problem> read_key(const call& request, new_event& event) {
  const auto key = request.request.find("idempotency-key");
  if (!key || !event.key.empty())
    return std::nullopt;
  event.key = std::string{header_key}.append(*key);
  if (is_key(*key) && is_key(event.key))
    return std::nullopt;
  return invalid_field(
      "", "bad_key",
      "Idempotency-Key must be 1 to 239 visible ASCII characters");
}

void finish(call& request, const ingest_answer& said, key_source source,
            store::event_row row, const std::optional<std::string>& payload) {
  if (auto refused = refusal_of(said))
    return answer(request, std::move(*refused));
  const auto& result = said.results.front();
  if (result.what == ingest_result::status::unknown_tenant)
    return answer(request, no_tenant());
  if (auto refused = refusal_of(result, source))
    return answer(request, std::move(*refused));
  request.on->options.meters->stored(event_source::api, result,
                                     source == key_source::header);
  row.id = result.id;
  row.accepted_at = time_of(result.id);
  json_writer out;
  show_message(out, row, payload);
  answer_json(request, 202, std::move(out));
}

std::variant<bool, problem> wants_content(const call& request) {
  auto query = read_parameters(request, {"with_content"});
  if (auto* refused = std::get_if<problem>(&query))
    return std::move(*refused);
  return read_flag(std::get<query_values>(query), "with_content", true);
}

struct message_filter {
  store::event_filter events;
  bool with_content = true;
};

std::variant<message_filter, problem> read_filter(const call& request,
                                                  const query_values& query) {
  message_filter out;
  out.events.tenant = request.parameter;
  out.events.type = query.find("event_types");
  if (out.events.type && !is_event_type(*out.events.type))
    return bad_query("event_types must be one event type");
  if (auto refused = read_span(query, out.events.since, out.events.until,
                               "after", "before"))
    return *std::move(refused);
  auto content = read_flag(query, "with_content", true);
  if (auto* refused = std::get_if<problem>(&content))
    return std::move(*refused);
  out.with_content = std::get<bool>(content);
  return out;
}

struct message_row : store::event_row {
  std::optional<std::string> payload;
};

std::optional<std::string> payload_of(store::catalog& db, const uuid& id) {
  auto found = store::find_payload(db, id);
  if (!found)
    return std::nullopt;
  return std::move(found->bytes);
}

list_page<message_row> find_messages(store::catalog& db,
                                     const message_filter& filter,
                                     const list_place& place) {
  auto found = store::list_events(db, filter.events, parse_event_id(place.key),
                                  place.limit);
  list_page<message_row> page;
  page.next = found.next ? event_public_id(*found.next) : std::string{};
  std::size_t size = 0;
  for (auto& row : found.rows) {
    size += filter.with_content ? static_cast<std::size_t>(row.size) : 0;
    if (size > most_payload && !page.rows.empty()) {
      page.next = event_public_id(page.rows.back().id);
      break;
    }
    auto payload = filter.with_content ? payload_of(db, row.id) : std::nullopt;
    page.rows.push_back({std::move(row), std::move(payload)});
  }
  return page;
}

void post_message(call_ptr request) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  const auto content = wants_content(*request);
  if (const auto* refused = std::get_if<problem>(&content))
    return answer(*request, *refused);
  auto read = read_object(*request, message_members,
                          [&](object_reader& body, faults& found) {
                            return read_message(body, *request, found);
                          });
  if (auto* refused = std::get_if<problem>(&read))
    return answer(*request, std::move(*refused));
  auto& event = std::get<new_event>(read);
  if (auto refused = refuse_flood(*request, event.tenant))
    return answer(*request, *std::move(refused));
  const auto source = event.key.empty() ? key_source::header : key_source::id;
  if (auto refused = read_key(*request, event))
    return answer(*request, *std::move(refused));
  if (!event.key.empty())
    event.fingerprint = fingerprint_of(event);
  store::event_row row;
  row.key = event.key;
  row.type = event.type;
  std::optional<std::string> payload;
  if (std::get<bool>(content))
    payload = event.payload;
  std::vector<new_event> events;
  events.push_back(std::move(event));
  request->on->engine.ingest->submit(
      std::move(events),
      [request, source, row = std::move(row),
       payload = std::move(payload)](const ingest_answer& said) {
        finish(*request, said, source, row, payload);
      });
}

void get_messages(call_ptr request) {
  with_app(std::move(request), [](const call_ptr& of) {
    answer_pages(
        of,
        {"svix-messages",
         0,
         {"event_types", "after", "before", "with_content"}},
        [&](const query_values& query) { return read_filter(*of, query); },
        find_messages,
        [](json_writer& out, const message_row& row) {
          show_message(out, row, row.payload);
        });
  });
}

void get_message(call_ptr request) {
  const auto content = wants_content(*request);
  if (const auto* refused = std::get_if<problem>(&content))
    return answer(*request, *refused);
  with_message(request, request->below[0],
               [with = std::get<bool>(content)](call& of, store::catalog& db,
                                                const store::event_row& row) {
                 json_writer out;
                 show_message(out, row,
                              with ? payload_of(db, row.id) : std::nullopt);
                 answer_json(of, 200, std::move(out));
               });
}

} // namespace

std::vector<route> message_routes() {
  return {
      {"POST", "/api/v1/app/{app}/msg", post_message, scope::ingest,
       belongs::to_tenant, operation{.deduplicates = true}},
      {"GET", "/api/v1/app/{app}/msg", get_messages, scope::read,
       belongs::to_tenant},
      {"GET", "/api/v1/app/{app}/msg/{msg}", get_message, scope::read,
       belongs::to_tenant},
  };
}

} // namespace postrider::api::svix
