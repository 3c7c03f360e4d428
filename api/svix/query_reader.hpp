#pragma once

#include "api/common/list.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::api::svix {

/// Svix's `MessageStatus`.
enum class message_status { success, pending, fail, sending, canceled };

/// A page that was asked for. An iterator is valid only for its own `list`.
struct page_request : list_place {
  std::string list;
  bool descending = true;
};

/// Reads the query parameters of a Svix route and keeps the first error.
class query_reader {
public:
  query_reader(call& request, std::vector<std::string> names);

  std::optional<std::string> text(std::string_view name) const;
  bool flag(std::string_view name, bool otherwise);
  /// The index of the value among `choices`.
  std::optional<int> choice(std::string_view name,
                            const std::vector<std::string_view>& choices);
  std::optional<message_status> status();
  /// `event_types`: up to 100, separated by commas.
  std::optional<std::string> event_types();
  std::optional<std::string> channel();
  void span(const char* since_name, std::optional<time_ms>& since,
            const char* until_name, std::optional<time_ms>& until);
  /// `limit`, `iterator` and `order`. The list's key consists of so many
  /// `numbers` (0: text), and `descending` is its default order.
  page_request page(std::string list, std::size_t numbers,
                    bool descending = true);

  /// Sends the error response, if there is one.
  bool refused();

private:
  void fail(problem what);

  call& request_;
  query_values values_;
  std::optional<problem> error_;
};

/// Responds with `{data, iterator, prevIterator, done}`.
template <class Row, class Write>
void answer_rows(call& to, const page_request& page,
                 const std::vector<Row>& rows, std::string_view next,
                 Write write) {
  json_writer out;
  out.begin_object().key("data").begin_array();
  for (const auto& row : rows)
    if (may_see(to, row))
      write(out, row);
  out.end_array().key("iterator");
  next.empty() ? out.null() : out.string(make_cursor(page.list, next));
  out.key("prevIterator").null();
  out.key("done").boolean(next.empty()).end_object();
  answer_json(to, 200, std::move(out));
}

/// A page ends early once its payloads or schemas exceed this.
inline constexpr std::int64_t max_page_content = 4 << 20;

/// Drops the rows beyond that limit, but never the first. True if there were
/// any.
template <class Row, class Size>
bool limit_content(std::vector<Row>& rows, Size size_of) {
  std::int64_t total = 0;
  for (auto row = rows.begin(); row != rows.end(); ++row) {
    total += size_of(*row);
    if (total > max_page_content && row != rows.begin()) {
      rows.erase(row, rows.end());
      return true;
    }
  }
  return false;
}

} // namespace postrider::api::svix
