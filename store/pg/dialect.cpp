#include "store/pg/dialect.hpp"

#include "store/error.hpp"

#include <fmt/core.h>

#include <vector>

namespace postrider::store::citus {

namespace {

constexpr std::string_view begin_added = "/*citus:";
constexpr std::string_view begin_removed = "/*plain*/";
constexpr std::string_view end_removed = "/*end*/";

enum class section : char { added, removed, comment };

std::string joined_to_shards(std::string_view rows, std::string_view alias,
                             std::string_view partitions) {
  // `order by` keeps the planner from flattening the subquery.
  return fmt::format(
      "/*citus: (select shard.id as home, {1}.* from */ {0} /*citus: "
      "join postrider.shard_partition shard on shard.id = any({2}) "
      "order by 1) {1} */",
      rows, alias, partitions);
}

} // namespace

std::string expand(std::string_view sql) {
  std::string out;
  std::vector<section> open;
  int removing = 0;
  const auto take = [&](std::string_view token) {
    const bool found = sql.starts_with(token);
    if (found)
      sql.remove_prefix(token.size());
    return found;
  };
  const auto inside = [&](section kind) {
    return !open.empty() && open.back() == kind;
  };
  const auto put = [&](std::string_view text) {
    if (removing == 0)
      out += text;
  };
  while (!sql.empty()) {
    if (take(begin_added)) {
      open.push_back(section::added);
    } else if (take(begin_removed)) {
      open.push_back(section::removed);
      ++removing;
    } else if (inside(section::removed) && take(end_removed)) {
      open.pop_back();
      --removing;
    } else if (inside(section::added) && take("*/")) {
      open.pop_back();
    } else if (inside(section::comment) && take("*/")) {
      open.pop_back();
      put("*/");
    } else if (!open.empty() && take("/*")) {
      open.push_back(section::comment);
      put("/*");
    } else {
      put(sql.substr(0, 1));
      sql.remove_prefix(1);
    }
  }
  if (!open.empty())
    throw error{error::kind::defect, "unclosed Citus marker in a statement"};
  return out;
}

std::string per_partition(std::string_view rows, std::string_view alias) {
  return joined_to_shards(rows, alias,
                          fmt::format("array[{}.partition]", alias));
}

std::string per_endpoint(std::string_view rows, std::string_view alias) {
  return joined_to_shards(
      rows, alias,
      fmt::format("{0}.partition || array(select f.partition "
                  "from postrider.former_partition f "
                  "where f.endpoint = {0}.endpoint)",
                  alias));
}

std::string at_home(std::string_view table, std::string_view alias) {
  return fmt::format(" /*citus: and {}.partition = {}.home */ ", table, alias);
}

std::string on_all_shards(std::string_view settings) {
  // Only `jit` is forwarded, and the whole text with it. A worker must not
  // forward it again to the servers that its functions query.
  return fmt::format(
      "{} select set_config('citus.propagate_set_commands', 'local', true) "
      "where not starts_with(current_setting('application_name'), 'citus'); "
      "set local jit = off; set local citus.propagate_set_commands = 'none'",
      settings);
}

} // namespace postrider::store::citus
