#include "api/common/list.hpp"
#include "api/common/names.hpp"
#include "api/routes.hpp"
#include "core/cloud_event.hpp"
#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"
#include "core/event_key.hpp"
#include "core/http/url_credentials.hpp"
#include "core/text_encoding.hpp"
#include "store/catalog/imports/svix_ids.hpp"
#include "store/catalog/search.hpp"

#include <algorithm>
#include <array>

namespace postrider::api {

namespace {

constexpr std::size_t longest_search = 2'048;

struct search_match {
  std::string_view kind;
  std::string id;
  std::optional<std::string> tenant;
  std::string label;
};

/// Without the quotes, and the comma after them, of a value copied from JSON, a
/// log or a chat.
std::string_view without_quotes(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 6> pairs{
      {{"\"", "\""},
       {"\"", "\","},
       {"'", "'"},
       {"`", "`"},
       {"“", "”"},
       {"‘", "’"}}};
  for (const auto& [open, close] : pairs)
    if (text.size() > open.size() + close.size() && text.starts_with(open)
        && text.ends_with(close))
      return trim_pasted(
          text.substr(open.size(), text.size() - open.size() - close.size()));
  return text;
}

/// The keys under which an event with this producer's id may be stored.
std::vector<std::string> stored_keys(const std::string& text) {
  std::vector<std::string> out{text, std::string{svix_key_prefix} + text};
  if (auto escaped = key_of_id(text); escaped != text)
    out.push_back(std::move(escaped));
  // A CloudEvent is identified by `SOURCE ID`.
  if (const auto space = text.find(' '); space != std::string::npos)
    out.push_back(std::string{cloud_key_prefix}
                  + encode_hex(sha256(text.substr(0, space) + '\n'
                                      + text.substr(space + 1))));
  return out;
}

class searcher {
public:
  searcher(store::catalog& db, std::optional<std::string> tenant)
      : db_{db}, tenant_{std::move(tenant)} {}

  /// A public id needs no search by name, which is much more work.
  void find(const std::string& text) {
    find_by_id(ascii_lower(text));
    if (matches_.empty())
      find_by_name(text);
    if (matches_.empty() && ascii_lower(text).starts_with("bat_"))
      hint_ = "This is the webhook-id of a batch, which is a hash of its body "
              "and is not stored. Search for the id or event_id of any item "
              "in that body instead.";
  }

  void write(json_writer& out) const {
    out.begin_object().key("data").begin_array();
    for (const auto& one : matches_) {
      out.begin_object().key("kind").string(one.kind).key("id").string(one.id);
      one.tenant ? out.owner(*one.tenant) : out.key("tenant").null();
      out.key("label").string(one.label).end_object();
    }
    out.end_array().key("complete").boolean(complete_);
    out.text_if("hint", hint_).end_object();
  }

private:
  void add(search_match one) {
    const auto same = [&](const search_match& other) {
      return other.kind == one.kind && other.id == one.id;
    };
    if ((!tenant_ || one.tenant == tenant_)
        && std::ssize(matches_) < store::most_matches
        && std::ranges::none_of(matches_, same))
      matches_.push_back(std::move(one));
  }

  void add_event(const store::event_row& event) {
    add({"event", event_public_id(event.id), event.tenant, event.type});
  }

  std::string type_of(const uuid& event) {
    const auto row = store::find_event(db_, event);
    return row ? row->type : "";
  }

  void find_by_id(const std::string& text) {
    if (const auto id = parse_event_id(text))
      if (const auto row = store::find_event(db_, *id))
        add_event(*row);
    if (const auto id = parse_delivery_id(text))
      if (const auto row = store::find_delivery(db_, *id))
        add({"delivery", delivery_public_id(row->name()), row->tenant,
             type_of(row->event)});
    if (const auto id = parse_attempt_id(text))
      if (const auto row = store::find_attempt(db_, *id))
        add({"attempt", text, row->tenant, type_of(row->event)});
    if (const auto id = parse_endpoint_id(text))
      if (const auto row = store::find_endpoint(db_, *id))
        add({"endpoint", text, row->tenant, row->url});
    if (const auto id = parse_operation_id(text))
      if (const auto row = store::find_operation(db_, *id))
        add({"operation", text, row->of.tenant, row->kind});
  }

  void find_by_name(const std::string& text) {
    if (const auto row = store::find_tenant(
            db_, store::tenant_of_application(db_, text).value_or(text)))
      add({"tenant", row->id, row->id, row->name});
    const auto events =
        store::find_events_by_key(db_, tenant_, stored_keys(text), text);
    complete_ = events.complete;
    for (const auto& row : events.rows)
      add_event(row);
    auto name = text;
    take_credentials(name);
    for (const auto& row : store::find_endpoints_by_name(db_, tenant_, name))
      add({"endpoint", endpoint_public_id(row.id), row.tenant, row.url});
  }

  store::catalog& db_;
  std::optional<std::string> tenant_;
  std::vector<search_match> matches_;
  bool complete_ = true;
  std::string_view hint_;
};

void get_search(call_ptr request) {
  auto query = read_query(*request);
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  const auto& values = std::get<query_values>(query);
  const auto given = values.find("q");
  if (!given)
    return answer(*request, bad_query("the parameter `q` is required"));
  if (given->size() > longest_search)
    return answer(*request, bad_query("q must be at most 2048 bytes"));
  ask_store(std::move(request),
            [text = std::string{without_quotes(*given)},
             tenant = values.find("tenant")](call& of, store::catalog& db) {
              searcher search{db, tenant};
              search.find(text);
              json_writer out;
              search.write(out);
              answer_json(of, 200, std::move(out));
            });
}

const shape search_shown{
    "SearchResults",
    "",
    {{"data",
      list_of(object_of({{"kind",
                          one_of({"event", "delivery", "attempt", "endpoint",
                                  "operation", "tenant"}),
                          "", always},
                         {"id", a_text, "", always},
                         {"tenant", or_null(a_text), "", always},
                         {"label", a_text,
                          "Event type, endpoint URL, operation kind or tenant "
                          "name.",
                          always}})),
      "Up to 20 exact matches.", always},
     {"complete", a_flag,
      "False if there are too many tenants to look for a producer's id in all "
      "of them. Set `tenant` then.",
      always},
     {"hint", a_text, "Why this kind of id cannot be found."}}};

} // namespace

std::vector<route> search_routes() {
  return {
      {"GET", "/v1/search", get_search, scope::read, belongs::to_filter,
       operation{.id = "search_resources",
                 .summary = "Find what an id, key or URL belongs to",
                 .query = {{"q", a_text,
                            "A public id, a `webhook-id`, a producer's event "
                            "id or idempotency key, an endpoint's uid or "
                            "URL, or a tenant id.",
                            always},
                           {"tenant", an_own_id, ""}},
                 .answer = &search_shown}}};
}

} // namespace postrider::api
