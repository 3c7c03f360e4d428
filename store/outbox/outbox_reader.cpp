#include "store/outbox/outbox_reader.hpp"

#include "store/error.hpp"
#include "store/outbox/postgresql_database.hpp"
#include "store/outbox/table_reader.hpp"

#include <fmt/format.h>

namespace postrider::store {

namespace {

struct inspected_outbox {
  std::shared_ptr<outbox_database> database;
  std::optional<outbox_table> table; ///< present if there are no problems
  std::vector<std::string> problems;
};

inspected_outbox inspect_outbox(const source_settings& source) {
  if (source.kind != source_kind::postgresql_outbox)
    throw error{error::kind::broken, "this kind of source is not supported"};
  inspected_outbox out;
  out.database = connect_postgresql_outbox(source);
  auto layout = out.database->describe(source);
  out.problems = column_problems(source, layout);
  if (source.mode == source_settings::completion::keep
      && source.kind != source_kind::postgresql_replication)
    out.problems.emplace_back("mode keep needs logical replication");
  if (out.problems.empty())
    out.problems = out.table.emplace(out.database, source, std::move(layout))
                       .statement_problems();
  return out;
}

} // namespace

std::unique_ptr<outbox_reader> open_outbox(const source_settings& source) {
  auto found = inspect_outbox(source);
  if (!found.table || !found.problems.empty())
    throw error{error::kind::broken,
                fmt::format("{}", fmt::join(found.problems, ". "))};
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
