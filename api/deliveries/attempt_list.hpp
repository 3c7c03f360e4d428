#pragma once

#include "api/common/list.hpp"

namespace postrider::api {

/// A page of attempts, the latest first; its key is three numbers.
inline list_page<store::attempt_row>
attempts_of(store::catalog& db, const store::attempt_filter& filter,
            const list_place& place) {
  std::optional<store::attempt_key> before;
  if (auto key = numbers_of(place.key, 3))
    before = {(*key)[0], (*key)[1], (*key)[2]};
  auto found = store::list_attempts(db, filter, before, place.limit);
  list_page<store::attempt_row> page{std::move(found.rows), {}};
  if (found.next)
    page.next =
        key_of({found.next->at, found.next->delivery, found.next->number});
  return page;
}

} // namespace postrider::api
