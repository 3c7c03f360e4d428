#include "store/maintenance/queued_events.hpp"

#include "store/catalog/catalog_impl.hpp"

#include <fmt/core.h>

#include <algorithm>

namespace postrider::store {

void queued_events::restart(const uuid& horizon) {
  horizon_ = horizon;
  page_ = {};
  first_ = end_ = {};
}

queued_events::part queued_events::read(transaction& work, const uuid& first,
                                        const uuid& stop) {
  constexpr std::size_t page_size = 100'000;
  const auto from = [this](const uuid& id) {
    return std::ranges::lower_bound(page_, id);
  };
  if (first < first_ || first >= end_) {
    const auto horizon = std::max(horizon_, stop);
    const auto now =
        work.exec1("select postrider.epoch_ms(now())")[0].as<std::int64_t>();
    const auto rows = work.exec_params(
        fmt::format("select event from postrider.{} "
                    "where event >= $1::uuid and event < $2::uuid "
                    "group by event order by event limit {}",
                    table_, page_size + 1),
        to_string(first), to_string(horizon));
    page_.clear();
    for (const auto& row : rows)
      page_.push_back(id_of(row[0]));
    first_ = first;
    end_ = page_.size() > page_size ? page_.back() : horizon;
    read_at_ms_ = now;
  }
  const auto end = std::min(end_, stop);
  return {{from(first), from(end)}, end, read_at_ms_};
}

} // namespace postrider::store
