#include "store/sources/write_back/write_back_reader.hpp"

#include "store/catalog/access/audit.hpp"
#include "store/sources/outbox/table_reader.hpp"

#include <fmt/format.h>

namespace postrider::store {

write_back_reader::write_back_reader(const source_settings& source,
                                     const std::string& database_url)
    : table_{open_outbox_table(source)},
      db_{database_url},
      ledger_{db_, source.name},
      follower_{db_, ledger_, table_, source.columns},
      watch_{ledger_, follower_},
      rows_{make_table_reader(table_, source, &follower_.waiting())} {
  db_.act_as({{}, "configuration", "source " + source.name, {}, {}});
}

void write_back_reader::follow(std::span<published_row> rows) {
  follower_.follow(rows);
  just_followed_.clear();
  for (const auto& row : rows)
    just_followed_.insert(row.id);
}

std::vector<outbox_row>
write_back_reader::read(const outbox_limits& limits,
                        std::span<const std::string> failed) {
  watch_.step();
  if (is_full())
    return {};
  return rows_->read(limits, failed);
}

void write_back_reader::acknowledge(std::span<const std::string> published,
                                    std::span<const std::string> failed) {
  std::vector<std::string> marked;
  std::vector<std::string> unmarked{failed.begin(), failed.end()};
  for (const auto& id : published)
    (just_followed_.erase(id) > 0 ? unmarked : marked).push_back(id);
  rows_->acknowledge(marked, unmarked);
}

outbox_backlog write_back_reader::backlog(std::span<const std::string> failed) {
  watch_.step(); // a blocked source does not read
  return rows_->backlog(failed);
}

std::vector<std::string> write_back_reader::take_warnings() {
  auto out = rows_->take_warnings();
  if (is_full() && !std::exchange(has_warned_, true))
    out.push_back(fmt::format("the limit of {} undelivered rows is reached; "
                              "later rows wait in the table",
                              waiting_rows::limit));
  has_warned_ =
      has_warned_ && follower_.waiting().size() > waiting_rows::limit / 2;
  return out;
}

} // namespace postrider::store
