#include "api/common/header_body.hpp"
#include "api/common/names.hpp"
#include "api/common/query.hpp"
#include "api/events/event_body.hpp"
#include "api/events/event_encoding.hpp"
#include "api/events/ingest_answers.hpp"
#include "api/handler_pool.hpp"
#include "api/openapi/components.hpp"
#include "api/receive_body.hpp"
#include "api/routes.hpp"
#include "core/json/json_parts.hpp"
#include "core/public_id.hpp"
#include "core/text_encoding.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

using item_text = std::variant<json_value, json_fault>;

/// What becomes of each item before the engine is asked.
struct batch {
  std::vector<std::optional<problem>> refused; ///< by index
  std::vector<new_event> events;               ///< the others, in order
  std::vector<key_source> key_sources;         ///< of `events`
};

bool is_one_value(std::string_view text) {
  return std::holds_alternative<json_value>(read_json(text));
}

using batch_items = std::variant<std::vector<item_text>, problem>;

problem too_many_events(std::size_t most) {
  return {413, "payload_too_large",
          "a batch may contain at most " + std::to_string(most) + " events"};
}

batch_items read_lines(std::string_view body, std::size_t slack,
                       std::size_t most) {
  const auto* readable_end = body.data() + body.size() + slack;
  const char line_end = body.find('\n') == body.npos
                                && body.find('\r') != body.npos
                                && !is_one_value(body)
                            ? '\r'
                            : '\n';
  std::vector<std::string_view> lines;
  while (!body.empty()) {
    auto end = std::min(body.find(line_end), body.size());
    // Concatenated files have a byte order mark each.
    auto line = without_bom(body.substr(0, end));
    body.remove_prefix(std::min(end + 1, body.size()));
    if (line.find_first_not_of(" \t\r") != line.npos)
      lines.push_back(line);
    if (lines.size() > most)
      return too_many_events(most);
  }
  std::vector<item_text> items;
  items.reserve(lines.size());
  for (const auto line : lines)
    items.push_back(
        read_json(line, static_cast<std::size_t>(readable_end - line.data())
                            - line.size()));
  return items;
}

/// Whether the array is valid up to that element. A syntax error can look like
/// many elements, and its position is the more useful response.
bool is_valid_up_to(std::string_view array, const json_value& element) {
  return is_one_value(
      std::string{array.data(), element.text.data() + element.text.size()}
      + ']');
}

/// The items of an array or of NDJSON; a problem when there is no telling
/// them apart. Too many are refused before the rest is parsed.
batch_items read_items(const call& request) {
  const auto& body = request.request.body;
  const auto most = request.on->options.max_batch;
  auto slack = body.capacity() - body.size();
  if (const auto what = encoding_error(body); !what.empty())
    return malformed_json({0, what});
  const auto content = trim_pasted(body);
  const auto elements = content.starts_with('[')
                            ? first_elements(content, most + 1)
                            : std::vector<json_value>{};
  if (elements.size() > most && is_valid_up_to(content, elements.back()))
    return too_many_events(most);
  if (media_type_of(request) == "application/x-ndjson"
      && !(content.starts_with('[') && is_one_value(body)))
    return read_lines(body, slack, most);
  auto text = read_json(body, slack);
  if (auto* fault = std::get_if<json_fault>(&text)) {
    if (content.starts_with('{')
        && is_one_value(content.substr(0, content.find('\n'))))
      fault->what =
          "one event per line needs Content-Type: application/x-ndjson";
    return malformed_json(*fault);
  }
  const auto& value = std::get<json_value>(text);
  if (value.kind != json_kind::array) {
    return invalid_field("", "wrong_type",
                         "a batch must be an array of events, not "
                             + std::string{describe(value.kind)});
  }
  return std::vector<item_text>{elements.begin(), elements.end()};
}

/// With an Idempotency-Key every event has an id: a repeat adds nothing even
/// where the node was lost between the commit and the answer.
void name_event(new_event& event, const call& request, std::size_t index) {
  if (event.key.empty() && request.repeatable)
    event.key = request.repeatable->key + ':' + std::to_string(index);
}

std::optional<problem> read_item(const item_text& text, std::size_t index,
                                 call& request, event_encoding encoding,
                                 batch& into) {
  if (auto* fault = std::get_if<json_fault>(&text))
    return malformed_json(*fault);
  faults found;
  const auto& value = std::get<json_value>(text);
  const bool native = encoding == event_encoding::native;
  auto source = key_source::id;
  auto event =
      native ? read_event(value, request.on->options.max_body, found,
                          request.who.tenant.value_or(""), &source)
             : read_structured_event(value, cloud_context_of(request), found);
  refuse_prefix(event.headers, request.on->options.header_prefix, "/headers",
                found);
  if (!found.empty())
    return invalid_body(found);
  if (auto refused = refuse_tenant(request, event.tenant))
    return refused;
  if (auto refused = refuse_flood(request, event.tenant))
    return refused;
  name_event(event, request, index);
  if (native && !event.key.empty())
    event.fingerprint = fingerprint_of(event);
  inherit_trace(event, request.request.find("traceparent"));
  into.events.push_back(std::move(event));
  into.key_sources.push_back(source);
  return {};
}

void write_result(json_writer& out, std::size_t index,
                  const std::optional<problem>& refused,
                  const ingest_result* stored) {
  out.begin_object();
  out.key("index").number(static_cast<std::int64_t>(index));
  if (stored && !refused) {
    out.key("id").string(event_public_id(stored->id));
    out.key("status").number(status_of(*stored));
    out.key("deliveries").number(stored->deliveries);
    write_warnings(out, *stored);
  } else {
    out.key("status").number(refused->status);
    out.key("problem").begin_object();
    write_members(out, *refused);
    out.end_object();
  }
  out.end_object();
}

void finish(call& request, const ingest_answer& said, batch items) {
  if (auto refused = refusal_of(said))
    return answer(request, std::move(*refused));
  std::vector<const ingest_result*> stored(items.refused.size());
  std::size_t next = 0;
  std::int64_t accepted = 0;
  std::int64_t duplicates = 0;
  auto& meters = *request.on->options.meters;
  for (std::size_t i = 0; i < stored.size(); ++i) {
    if (!items.refused[i]) {
      stored[i] = &said.results[next];
      items.refused[i] = refusal_of(*stored[i], items.key_sources[next++]);
    }
    if (items.refused[i]) {
      meters.rejected(items.refused[i]->code);
      continue;
    }
    meters.stored(event_source::batch, *stored[i], false);
    ++(stored[i]->what == ingest_result::status::duplicate ? duplicates
                                                           : accepted);
  }
  auto all = static_cast<std::int64_t>(stored.size());
  json_writer out;
  out.begin_object();
  out.key("accepted").number(accepted);
  out.key("duplicates").number(duplicates);
  out.key("rejected").number(all - accepted - duplicates);
  out.key("results").begin_array();
  for (std::size_t i = 0; i < stored.size(); ++i)
    write_result(out, i, items.refused[i], stored[i]);
  out.end_array().end_object();
  answer_json(request, 200, std::move(out));
}

void publish_items(call_ptr request, event_encoding encoding) {
  auto items = read_items(*request);
  if (auto* refused = std::get_if<problem>(&items))
    return answer(*request, std::move(*refused));
  const auto& texts = std::get<std::vector<item_text>>(items);
  batch read;
  for (const auto& text : texts)
    read.refused.push_back(
        read_item(text, read.refused.size(), *request, encoding, read));
  auto events = std::move(read.events);
  std::string{}.swap(request->request.body); // not needed during the commit
  if (events.empty())
    return finish(*request, {}, std::move(read));
  if (auto refused = charge_body_to_tenant(*request, events))
    return answer(*request, *std::move(refused));
  request->on->engine.ingest->submit(
      std::move(events),
      [request, read = std::move(read)](const ingest_answer& said) {
        finish(*request, said, read);
      },
      resume_in_turn(request));
}

void post_batch(call_ptr request) {
  if (auto refused = refuse_media_type(
          *request, {"application/json", "application/x-ndjson"}))
    return answer(*request, std::move(*refused));
  publish_items(std::move(request), event_encoding::native);
}

const shape event_batch{"EventBatch",
                        list_of(R"({"$ref":"#/components/schemas/NewEvent"})")};

const shape batch_results{
    "BatchResults",
    "Per-event results. Each event is accepted or rejected independently.",
    {{"accepted", a_count, "", always},
     {"duplicates", a_count, "", always},
     {"rejected", a_count, "", always},
     {"results",
      list_of(object_of(
          {{"index", a_count, "Position in the batch.", always},
           {"id", id_of_kind("evt"), ""},
           {"status", whole_number(200, 599),
            "The HTTP status the event would get if published alone.", always},
           {"deliveries", a_count, ""},
           {"warnings", list_of(one_fault()), ""},
           {"problem", R"({"$ref":"#/components/schemas/ItemProblem"})", ""}})),
      "", always}}};

} // namespace

void post_cloud_batch(call_ptr request) {
  if (auto refused =
          refuse_media_type(*request, {"application/cloudevents-batch+json"}))
    return answer(*request, std::move(*refused));
  if (!request->query.empty())
    return answer(*request, bad_query("a batch takes no query parameters"));
  publish_items(std::move(request), event_encoding::batch);
}

std::vector<route> batch_routes() {
  return {
      {"POST", "/v1/events/batch", post_batch, scope::ingest,
       belongs::to_filter,
       operation{.id = "publish_events",
                 .summary = "Publish a batch of events",
                 .about = "Accepts a JSON array or NDJSON.",
                 .body = &event_batch,
                 .example =
                     R"([{"tenant":"acme","type":"order.paid","payload":17}])",
                 .answer = &batch_results,
                 .refusals = {{429, "tenant_quota"},
                              {503, "overloaded"},
                              {503, "draining"}}}},
  };
}

} // namespace postrider::api
