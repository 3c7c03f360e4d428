#pragma once

#include "api/common/list.hpp"
#include "core/ascii.hpp"

namespace postrider::api {

/// Reads `include`, of `event` and `attempts`; what it names is in each row.
inline std::optional<problem> read_include(const query_values& query,
                                           store::delivery_filter& into) {
  const auto text = query.find("include");
  if (!text)
    return std::nullopt;
  std::string_view rest = *text;
  while (true) {
    const auto comma = rest.find(',');
    const auto word = trim(rest.substr(0, comma));
    if (word != "event" && word != "attempts")
      return bad_query("include must be event, attempts or event,attempts");
    (word == "event" ? into.with_event : into.with_attempts) = true;
    if (comma == rest.npos)
      return std::nullopt;
    rest.remove_prefix(comma + 1);
  }
}

/// A page of deliveries, newest first.
inline list_page<store::delivery_row>
deliveries_of(store::catalog& db, const store::delivery_filter& filter,
              const list_place& place) {
  auto found = store::list_deliveries(db, filter, page_at(place));
  return {std::move(found.rows), key_after(found.next)};
}

} // namespace postrider::api
