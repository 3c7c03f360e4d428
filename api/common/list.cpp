#include "api/common/list.hpp"

namespace postrider::api {

namespace {

constexpr int highest_limit = 250;

/// The first page has none.
bool is_key_of(const std::string& key, std::size_t numbers) {
  return key.empty() || numbers == 0
         || (numbers_of(key, numbers)
             && (numbers > 1 || numbers_of(key, 1)->front() > 0));
}

/// The same list from another place.
std::string link_to(const call& from, const std::string& cursor,
                    std::string_view relation) {
  std::string out{"<"};
  out.append(from.path).append("?");
  auto rest = from.query;
  while (!rest.empty()) {
    const auto end = std::min(rest.find('&'), rest.size());
    const auto pair = rest.substr(0, end);
    rest.remove_prefix(std::min(end + 1, rest.size()));
    if (!pair.starts_with("cursor=") && !pair.empty())
      out.append(pair).append("&");
  }
  // What a caller has put into his query must not end the link.
  for (auto at = out.find('>'); at != out.npos; at = out.find('>'))
    out.replace(at, 1, "%3E");
  return out.append("cursor=")
      .append(cursor)
      .append(">; rel=\"")
      .append(relation)
      .append("\"");
}

} // namespace

std::variant<list_place, problem> read_place(const query_values& query,
                                             std::string_view list,
                                             std::size_t numbers) {
  list_place place;
  std::optional<int> limit;
  if (auto refused = read_integer(query, "limit", 1, highest_limit, limit))
    return *std::move(refused);
  place.limit = limit.value_or(place.limit);
  if (auto cursor = query.find("cursor")) {
    const auto text = read_cursor(list, *cursor);
    auto way = text ? trail::parse(*text) : std::nullopt;
    if (!way || !is_key_of(way->key(), numbers))
      return problem{
          400, "bad_cursor",
          "cursor must be a next_cursor value returned by this list"};
    place.way = *std::move(way);
    place.key = place.way.key();
  }
  return place;
}

store::page page_at(const list_place& place) {
  store::page page;
  page.limit = place.limit;
  if (auto numbers = numbers_of(place.key, 1))
    page.before = numbers->front();
  return page;
}

std::string key_after(std::int64_t next) {
  return next == 0 ? std::string{} : key_of({next});
}

void answer_page(call& to, json_writer rows, std::string_view list,
                 const list_place& place, const std::string& next) {
  std::string after;
  std::string before;
  std::vector<header> headers;
  if (!next.empty()) {
    after = make_cursor(list, place.way.next(next).text());
    headers.push_back({"Link", link_to(to, after, "next")});
  }
  if (!place.way.first()) {
    before = make_cursor(list, place.way.previous().text());
    headers.push_back({"Link", link_to(to, before, "prev")});
  }
  end_page(rows, after, before);
  answer_json(to, 200, std::move(rows), std::move(headers));
}

} // namespace postrider::api
