#include "api/svix/parts.hpp"

#include "core/public_id.hpp"

#include <charconv>

namespace postrider::api::svix {

namespace {

bool is_empty(const json_value& value) {
  switch (value.kind) {
  case json_kind::null:
    return true;
  case json_kind::object:
    return members_of(value).empty();
  case json_kind::array:
    return elements_of(value).empty();
  default:
    return false;
  }
}

} // namespace

void end_pages(json_writer& out, std::string_view list, std::string_view next) {
  out.end_array().key("iterator");
  next.empty() ? out.null() : out.string(make_cursor(list, next));
  out.key("prevIterator").null();
  out.key("done").boolean(next.empty()).end_object();
}

std::variant<list_place, problem> read_iterator(const query_values& query,
                                                std::string_view list,
                                                std::size_t numbers) {
  constexpr int highest_limit = 250;
  list_place place;
  if (const auto limit = query.find("limit")) {
    const auto* end = limit->data() + limit->size();
    const auto [stop, error] = std::from_chars(limit->data(), end, place.limit);
    if (error != std::errc{} || stop != end || place.limit < 1
        || place.limit > highest_limit)
      return bad_query("limit must be an integer from 1 to 250");
  }
  if (const auto cursor = query.find("iterator")) {
    auto key = read_cursor(list, *cursor);
    if (!key || (numbers != 0 && !numbers_of(*key, numbers)))
      return problem{400, "bad_cursor",
                     "iterator must be a value returned by this list"};
    place.key = *std::move(key);
  }
  return place;
}

void refuse_unkept(object_reader& body,
                   std::initializer_list<std::string_view> names) {
  for (const auto name : names)
    if (const auto* value = body.find(name); value && !is_empty(*value))
      body.fail(name, "not_kept", "is not supported by Postrider: omit it");
}

std::optional<double> read_rate(object_reader& body) {
  constexpr int highest = 65'535;
  const auto rate = body.whole("throttleRate", 1, highest);
  const auto former = body.whole("rateLimit", 1, highest);
  return rate ? rate : former;
}

std::variant<bool, problem> read_flag(const query_values& query,
                                      std::string_view name, bool otherwise) {
  const auto text = query.find(name);
  if (!text)
    return otherwise;
  if (*text != "true" && *text != "false")
    return bad_query(std::string{name} + " must be true or false");
  return *text == "true";
}

void with_endpoint(
    call_ptr request, std::string_view name,
    std::function<void(call&, store::catalog&, const store::endpoint_row&)>
        job) {
  ask_store(std::move(request),
            [name, job = std::move(job)](call& of, store::catalog& db) {
              const std::string app{of.parameter};
              const auto id = parse_endpoint_id(name);
              const auto row =
                  id ? store::find_endpoint(db, *id)
                     : store::find_endpoint_by_uid(db, app, std::string{name});
              if (!row || row->tenant != app)
                return answer(of, no_endpoint());
              job(of, db, *row);
            });
}

void with_message(
    call_ptr request, std::string_view name,
    std::function<void(call&, store::catalog&, const store::event_row&)> job) {
  ask_store(std::move(request),
            [name, job = std::move(job)](call& of, store::catalog& db) {
              const std::string app{of.parameter};
              auto row = store::find_event_by_key(db, app, std::string{name});
              if (const auto id = parse_event_id(name); id && !row)
                row = store::find_event(db, *id);
              if (!row || row->tenant != app)
                return answer(of, no_event());
              job(of, db, *row);
            });
}

void with_app(call_ptr request, std::function<void(call_ptr)> then) {
  ask_store(request,
            [request, then = std::move(then)](call& of, store::catalog& db) {
              if (!store::find_tenant(db, std::string{of.parameter}))
                return answer(of, no_tenant());
              then(request);
            });
}

} // namespace postrider::api::svix
