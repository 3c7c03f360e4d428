#pragma once

#include "api/common/list.hpp"
#include "api/openapi/shape.hpp"
#include "core/names.hpp"
#include "store/catalog/sources/sources.hpp"
#include "store/catalog/sources/webhook_sources.hpp"

#include <optional>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

// What the routes of outbox and webhook sources share.
namespace postrider::api {

using any_source = std::variant<store::source_row, store::webhook_source_row>;

/// Outbox sources belong to the operator.
inline bool sees_outboxes(const access& who) {
  return who.may.allow(scope::admin);
}

/// The source that the path names, if the caller may see it.
std::optional<any_source> find_any_source(const call& of, store::catalog& db);

const shape& source_shown();

problem no_source();

/// `rows` has more than `limit` if another page follows.
template <class Row, class Key>
list_page<Row> page_from(std::vector<Row> rows, int limit, Key key_of_row) {
  if (std::ssize(rows) <= limit)
    return {std::move(rows), {}};
  rows.erase(rows.begin() + limit, rows.end());
  auto next = key_of_row(rows.back());
  return {std::move(rows), std::move(next)};
}

/// Responds with a list that belongs to the source in the path.
/// `find(call, catalog, list_place)` returns its page, or nothing for 404.
template <class Find, class Write>
void answer_source_list(call_ptr request, std::string_view list,
                        const Find& find, const Write& write) {
  auto query = read_query(*request);
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  auto asked = read_place(std::get<query_values>(query), list, 1);
  if (auto* refused = std::get_if<problem>(&asked))
    return answer(*request, std::move(*refused));
  if (!is_id(request->parameter))
    return answer(*request, no_source());
  ask_store(std::move(request), [=, place = std::get<list_place>(asked)](
                                    call& of, store::catalog& db) {
    const auto page = find(of, db, place);
    if (!page)
      return answer(of, no_source());
    json_writer out;
    begin_page(out);
    for (const auto& row : page->rows)
      write(out, row);
    answer_page(of, std::move(out), list, place, page->next);
  });
}

} // namespace postrider::api
