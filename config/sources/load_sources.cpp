#include "config/sources/load_sources.hpp"

#include "config/resources/references.hpp"
#include "config/sources/queue_source.hpp"
#include "config/sources/source_table.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::config {

namespace {

bool both_consume_a_table(const source_settings& a, const source_settings& b) {
  using completion = source_settings::completion;
  if (is_queue(a.kind) || a.url != b.url || a.table != b.table
      || a.mode == completion::keep || b.mode == completion::keep
      || are_disjoint(a.where, b.where))
    return false;
  return a.mode == completion::remove || b.mode == completion::remove
         || a.columns.published_at == b.columns.published_at;
}

bool both_consume_a_queue(const source_settings& a, const source_settings& b) {
  return is_queue(a.kind) && a.url == b.url && a.queue.name == b.queue.name
         && a.queue.group == b.queue.group;
}

source_settings read_source(const resource& table, std::vector<fault>& found) {
  if (auto queue = read_queue_source(table, found))
    return *std::move(queue);
  return read_source_table(table, found);
}

void check_against(const source_settings& earlier, const source_settings& added,
                   const resource& table, std::vector<fault>& found) {
  if (earlier.name == added.name)
    found.push_back(table.error("/name", added.name + " is declared twice"));
  else if (!added.slot.empty() && earlier.slot == added.slot
           && earlier.url == added.url)
    found.push_back(
        table.error("/slot", fmt::format("{} is also the slot of source {}",
                                         added.slot, earlier.name)));
  else if (both_consume_a_queue(earlier, added))
    found.push_back(
        table.error("/url", fmt::format("source {} also reads {}, so each "
                                        "would get only some of its messages",
                                        earlier.name, added.queue.name)));
  else if (both_consume_a_table(earlier, added))
    found.push_back(table.error(
        "/table", fmt::format("source {} also reads {}, so each would get only "
                              "some of its rows",
                              earlier.name, added.table)));
}

} // namespace

void load_sources(reading& read, const environment& variables) {
  const auto& tables = read.source_tables;
  if (tables.size() > max_sources)
    return read.faults.push_back(tables[max_sources].error(
        "", fmt::format("exceeds the limit of {} sources in all files",
                        max_sources)));
  auto& loaded = read.whole.sources;
  for (auto table : tables) {
    auto found = resolve_references(table, variables);
    const auto is_valid = [&] {
      return std::ranges::all_of(found, &fault::warning);
    };
    source_settings source;
    if (is_valid())
      source = read_source(table, found);
    for (const auto& earlier : loaded)
      if (is_valid())
        check_against(earlier, source, table, found);
    for (const auto& other : read.resources)
      if (is_valid() && other.kind == resource_kind::source
          && other.text("name") == source.name)
        found.push_back(
            table.error("/name", source.name + " is declared twice"));
    if (is_valid())
      loaded.push_back(std::move(source));
    for (auto& one : found)
      (one.warning ? read.warnings : read.faults).push_back(std::move(one));
  }
  if (!tables.empty() && read.whole.node.role == "worker")
    read.warnings.push_back(tables.front().warning(
        "", "a worker accepts no events, so sources run only on nodes with the "
            "role all or api"));
}

} // namespace postrider::config
