#include "store/sources/outbox/outbox_reader.hpp"

#include "store/error.hpp"
#include "store/sources/mysql/mysql_database.hpp"
#include "store/sources/outbox/postgresql_database.hpp"
#include "store/sources/outbox/row_order.hpp"
#include "store/sources/outbox/table_reader.hpp"
#include "store/sources/replication/replication_reader.hpp"
#include "store/sources/replication/replication_setup.hpp"
#include "store/sources/write_back/outcome_columns.hpp"
#include "store/sources/write_back/row_purge.hpp"

#include <fmt/format.h>

namespace postrider::store {

namespace {

struct inspected_outbox {
  std::shared_ptr<outbox_database> database;
  std::optional<outbox_table> table; ///< present if its columns are right
  std::vector<std::string> problems;
  std::string upgrade_warning;
};

inspected_outbox inspect_outbox(const source_settings& source) {
  inspected_outbox out;
  out.database = source.kind == source_kind::mysql_outbox
                     ? connect_mysql_outbox(source)
                     : connect_postgresql_outbox(source);
  auto layout = out.database->describe(source);
  out.problems = column_problems(source, layout);
  if (out.problems.empty())
    out.problems =
        out.table.emplace(out.database, source, layout).statement_problems();
  if (out.table)
    out.upgrade_warning = changed_order_warning(source, layout);
  const auto add = [&](const std::vector<std::string>& more) {
    out.problems.insert(out.problems.end(), more.begin(), more.end());
  };
  if (out.table && source.mark_delivered)
    add(outcome_columns::problems(*out.table, source.columns));
  if (out.table && source.retain)
    add(row_purge{*out.table, *source.retain}.problems());
  if (source.kind == source_kind::postgresql_replication)
    add(replication_problems(*out.database, source, layout));
  else if (source.mode == source_settings::completion::keep)
    out.problems.emplace_back("mode keep needs logical replication");
  return out;
}

outbox_table usable_table(inspected_outbox& found) {
  if (!found.table || !found.problems.empty())
    throw error{error::kind::broken,
                fmt::format("{}", fmt::join(found.problems, ". "))};
  return *std::move(found.table);
}

} // namespace

outbox_table open_outbox_table(const source_settings& source) {
  auto found = inspect_outbox(source);
  return usable_table(found);
}

std::unique_ptr<outbox_reader> open_outbox(const source_settings& source) {
  auto found = inspect_outbox(source);
  if (source.kind == source_kind::postgresql_replication)
    return make_replication_reader(source, found.database, usable_table(found));
  return make_table_reader(usable_table(found), source);
}

outbox_check check_outbox(const source_settings& source) {
  try {
    auto found = inspect_outbox(source);
    return {std::move(found.problems), std::move(found.upgrade_warning)};
  } catch (const error& failure) {
    return {.problems = {failure.what()}};
  }
}

} // namespace postrider::store
