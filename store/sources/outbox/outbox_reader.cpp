#include "store/sources/outbox/outbox_reader.hpp"

#include "store/error.hpp"
#include "store/sources/mysql/mysql_database.hpp"
#include "store/sources/outbox/postgresql_database.hpp"
#include "store/sources/outbox/table_reader.hpp"
#include "store/sources/replication/replication_reader.hpp"
#include "store/sources/replication/replication_setup.hpp"

#include <fmt/format.h>

namespace postrider::store {

namespace {

struct inspected_outbox {
  std::shared_ptr<outbox_database> database;
  std::optional<outbox_table> table; ///< present if its columns are right
  std::vector<std::string> problems;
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
  if (source.kind == source_kind::postgresql_replication)
    for (auto& problem : replication_problems(*out.database, source, layout))
      out.problems.push_back(std::move(problem));
  else if (source.mode == source_settings::completion::keep)
    out.problems.emplace_back("mode keep needs logical replication");
  return out;
}

} // namespace

std::unique_ptr<outbox_reader> open_outbox(const source_settings& source) {
  auto found = inspect_outbox(source);
  if (!found.table || !found.problems.empty())
    throw error{error::kind::broken,
                fmt::format("{}", fmt::join(found.problems, ". "))};
  if (source.kind == source_kind::postgresql_replication)
    return make_replication_reader(source, std::move(found.database),
                                   std::move(*found.table));
  return make_table_reader(std::move(*found.table));
}

std::vector<std::string> check_outbox(const source_settings& source) {
  try {
    return inspect_outbox(source).problems;
  } catch (const error& failure) {
    return {failure.what()};
  }
}

} // namespace postrider::store
