#pragma once

#include "api/common/list.hpp"
#include "api/common/object_body.hpp"

#include <functional>
#include <initializer_list>
#include <optional>
#include <string_view>

namespace postrider::api::svix {

/// Appends the end of a page: `{data, iterator, prevIterator, done}`.
void end_pages(json_writer& out, std::string_view list, std::string_view next);

/// `limit`, and `iterator` of the list called `list`, whose keys are so many
/// numbers (0: a text).
std::variant<list_place, problem> read_iterator(const query_values& query,
                                                std::string_view list,
                                                std::size_t numbers);

/// Which list, and what may be asked of it beside `limit` and `iterator`.
struct list_of {
  std::string_view name;
  std::size_t numbers = 1; ///< in the key of its cursor; 0: it is a text
  std::vector<std::string> parameters;
};

/// Answers a list as `answer_list` does, in the form of Svix.
template <class ReadFilter, class Find, class Write>
void answer_pages(const call_ptr& request, list_of kind, ReadFilter read_filter,
                  Find find, Write write) {
  kind.parameters.insert(kind.parameters.end(), {"limit", "iterator"});
  auto query = read_parameters(*request, kind.parameters);
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  const auto& values = std::get<query_values>(query);
  auto place = read_iterator(values, kind.name, kind.numbers);
  if (auto* refused = std::get_if<problem>(&place))
    return answer(*request, std::move(*refused));
  auto filter = read_filter(values);
  if (auto* refused = std::get_if<problem>(&filter))
    return answer(*request, std::move(*refused));
  ask_store(request,
            [filter = std::get<0>(std::move(filter)),
             place = std::get<list_place>(std::move(place)), name = kind.name,
             find, write](call& of, store::catalog& db) {
              const auto page = find(db, filter, place);
              json_writer out;
              out.begin_object().key("data").begin_array();
              for (const auto& row : page.rows)
                if (may_see(of, row))
                  write(out, row);
              end_pages(out, name, page.next);
              answer_json(of, 200, std::move(out));
            });
}

/// Refuses what Postrider would not keep; empty values are none.
void refuse_unkept(object_reader& body,
                   std::initializer_list<std::string_view> names);
/// `throttleRate`, or by its former name `rateLimit`.
std::optional<double> read_rate(object_reader& body);
/// A flag of a query.
std::variant<bool, problem> read_flag(const query_values& query,
                                      std::string_view name, bool otherwise);

/// The endpoint or message of the call's application that a path names, by our
/// id or the caller's own one. `job` runs where it may block; what is not
/// there, or is another's, is answered 404.
void with_endpoint(
    call_ptr request, std::string_view name,
    std::function<void(call&, store::catalog&, const store::endpoint_row&)>
        job);
void with_message(
    call_ptr request, std::string_view name,
    std::function<void(call&, store::catalog&, const store::event_row&)> job);
/// Goes on where the application is there.
void with_app(call_ptr request, std::function<void(call_ptr)> then);

} // namespace postrider::api::svix
