#pragma once

#include "api/common/cursor.hpp"
#include "api/common/query.hpp"
#include "api/common/trail.hpp"
#include "api/common/views.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace postrider::api {

/// The part of a list that is asked for.
struct list_place {
  int limit = 50;
  std::string key; ///< of the cursor; empty: from the start
  trail way;       ///< that led here
};

/// Reads `limit` (1 to 250, 50 by default) and `cursor` for the list called
/// `list`, whose keys are so many numbers (0: a text).
std::variant<list_place, problem> read_place(const query_values& query,
                                             std::string_view list,
                                             std::size_t numbers);

/// The same for a list whose key is one number that falls, and its key.
store::page page_at(const list_place& place);
std::string key_after(std::int64_t next);

/// A page: its rows, and the key where the next one starts (empty: none).
template <class Row>
struct list_page {
  std::vector<Row> rows;
  std::string next;
};

/// Ends a page that was begun and answers with it, its cursors and their links.
void answer_page(call& to, json_writer rows, std::string_view list,
                 const list_place& place, const std::string& next);

/// The second wall between tenants: a key of one is shown no row of another,
/// even where a question had forgotten to ask for its own. (L-03)
template <class Row>
bool may_see(const call& of, const Row& row) {
  if constexpr (requires { row.tenant; })
    return !of.who.tenant || row.tenant == *of.who.tenant;
  else if constexpr (requires { row.of.tenant; })
    return !of.who.tenant || row.of.tenant == of.who.tenant;
  else
    return true;
}

/// For lists that have no filter parameters.
struct no_filter {};
inline std::variant<no_filter, problem> read_no_filter(const query_values&) {
  return no_filter{};
}

/// What tells one list from another.
struct list_kind {
  std::string_view name;
  /// How many numbers are in the key of its cursor; 0: it is a text.
  std::size_t numbers = 1;
};

/// Answers a list. `read_filter(query_values)` gives a filter or a problem,
/// `find(catalog, filter, list_place)` a `list_page`, on a thread that may
/// block, and `write(json_writer, row)` shows one row.
template <class ReadFilter, class Find, class Write>
void answer_list(call_ptr request, const list_kind& kind,
                 ReadFilter read_filter, Find find, Write write) {
  auto query = read_query(*request);
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  const auto& values = std::get<query_values>(query);
  auto place = read_place(values, kind.name, kind.numbers);
  if (auto* refused = std::get_if<problem>(&place))
    return answer(*request, std::move(*refused));
  auto filter = read_filter(values);
  if (auto* refused = std::get_if<problem>(&filter))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request),
            [filter = std::get<0>(std::move(filter)),
             place = std::get<list_place>(std::move(place)), name = kind.name,
             find, write](call& of, store::catalog& db) {
              auto page = find(db, filter, place);
              json_writer out;
              begin_page(out);
              for (const auto& row : page.rows)
                if (may_see(of, row))
                  write(out, row);
              answer_page(of, std::move(out), name, place, page.next);
            });
}

} // namespace postrider::api
