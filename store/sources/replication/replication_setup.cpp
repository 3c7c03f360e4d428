#include "store/sources/replication/replication_setup.hpp"

#include "store/sources/replication/standbys.hpp"

#include <fmt/format.h>

namespace postrider::store {

namespace {

constexpr std::size_t max_slot_name = 58; // 63 with the suffix of the copy

std::string create_publication_sql(const source_settings& source,
                                   const table_layout& layout) {
  // Publishing updates or deletes would require a replica identity.
  return fmt::format("CREATE PUBLICATION {} FOR TABLE {} WITH (publish = "
                     "'insert', publish_via_partition_root = true)",
                     quote_name(source.publication), layout.table);
}

struct column_role {
  std::string_view role;
  const table_column* column;
};

/// The columns that tell whether a row is the source's.
std::vector<column_role> selecting_columns(const source_settings& source,
                                           const table_layout& layout) {
  std::vector<column_role> out{
      {"skip_if", layout.find(source.columns.skip_if)}};
  for (const auto& rule : source.where)
    out.push_back({"where", layout.find(rule.first)});
  std::erase_if(out, [](const auto& one) { return one.column == nullptr; });
  return out;
}

bool has_publication(outbox_database& database, const source_settings& source) {
  return !database
              .select_all("select 1 from pg_publication where pubname = "
                          + database.text_literal(source.publication))
              .empty();
}

std::string connection_problem(outbox_database& database,
                               const source_settings& source,
                               const table_layout& layout) {
  std::optional<postgresql_client> client;
  try {
    client.emplace(source, postgresql_client::protocol::replication);
  } catch (const error& failure) {
    // Managed services grant replication through a role instead, so the
    // attribute only explains a failure.
    const auto role =
        database.select_all("select rolsuper or rolreplication from pg_roles "
                            "where rolname = current_user");
    if (role.at(0)[0] == "t")
      return fmt::format("replication needs a direct connection and a free WAL "
                         "sender (max_wal_senders): {}",
                         failure.what());
    return fmt::format("user {0} lacks the REPLICATION attribute; run: ALTER "
                       "ROLE {0} REPLICATION",
                       layout.user);
  }
  return synchronous_standby_problem(database, *client, source);
}

} // namespace

std::string copy_slot_name(const source_settings& source) {
  return source.slot + "_copy";
}

std::string drop_slot_advice(std::string_view slot) {
  return fmt::format("to start again from the rows in the table, run: SELECT "
                     "pg_drop_replication_slot('{}')",
                     slot);
}

std::optional<slot_state> find_slot(outbox_database& database,
                                    const std::string& name) {
  const auto rows = database.select_all(
      "select coalesce(pg_current_wal_lsn() - restart_lsn, 0), "
      "plugin = 'pgoutput' and database = current_database(), "
      "wal_status = 'lost', coalesce(confirmed_flush_lsn - '0/0', 0), "
      "active, to_jsonb(s) ->> 'failover' "
      "from pg_replication_slots s where slot_name = "
      + database.text_literal(name));
  if (rows.empty())
    return std::nullopt;
  slot_state out{std::stoll(rows[0][0]), std::stoull(rows[0][3]), "",
                 rows[0][4] == "t", rows[0][5] == "true"};
  if (rows[0][1] != "t")
    out.problem = fmt::format("replication slot \"{}\" belongs to another "
                              "database or plugin; choose another name",
                              name);
  else if (rows[0][2] == "t")
    out.problem = fmt::format("replication slot \"{}\" was invalidated (see "
                              "max_slot_wal_keep_size); {}",
                              name, drop_slot_advice(name));
  return out;
}

std::string publication_problem(outbox_database& database,
                                const source_settings& source,
                                const table_layout& layout) {
  // `to_jsonb` tolerates servers that are older than row filters.
  const auto needed = selecting_columns(source, layout);
  std::string are_listed;
  for (const auto& one : needed)
    are_listed += ", to_jsonb(t) -> 'attnames' ? "
                  + database.text_literal(one.column->name);
  const auto rows = database.select_all(fmt::format(
      "select p.pubinsert, t.tablename is not null, "
      "c.relkind = 'p' and not p.pubviaroot, to_jsonb(t) ->> 'rowfilter'{} "
      "from pg_publication p join pg_class c on c.oid = {}::regclass "
      "join pg_namespace n on n.oid = c.relnamespace "
      "left join pg_publication_tables t on t.pubname = p.pubname "
      "and t.schemaname = n.nspname and t.tablename = c.relname "
      "where p.pubname = {}",
      are_listed, database.text_literal(layout.table),
      database.text_literal(source.publication)));
  const auto name = quote_name(source.publication);
  if (rows.empty())
    return fmt::format("publication {} does not exist", name);
  const auto& found = rows.front();
  if (found[0] != "t")
    return fmt::format("publication {0} does not publish inserts; run: ALTER "
                       "PUBLICATION {0} SET (publish = 'insert')",
                       name);
  if (found[2] == "t")
    return fmt::format("publication {0} publishes partitions separately; run: "
                       "ALTER PUBLICATION {0} SET (publish_via_partition_root "
                       "= true)",
                       name);
  if (found[1] != "t")
    return fmt::format(
        "publication {0} does not include table {1}; run: ALTER PUBLICATION "
        "{0} ADD TABLE {1}, and drop slot \"{2}\" if it exists, so that the "
        "rows it missed are copied",
        name, layout.table, source.slot);
  if (!found[3].empty())
    return fmt::format("publication {} has a row filter, which would skip "
                       "rows; use another publication",
                       name);
  for (std::size_t i = 0; i < needed.size(); ++i)
    if (!needed[i].column->generated && found[4 + i] == "f")
      return fmt::format("publication {} omits the {} column {}; add it to "
                         "the column list",
                         name, needed[i].role, needed[i].column->quoted);
  return "";
}

std::vector<std::string> unreplicated_parts(outbox_database& database,
                                            const source_settings& source,
                                            const table_layout& layout) {
  // Not `pg_partition_tree`, which locks every partition. None is foreign,
  // since the table has a unique index.
  const auto parts = database.select_all(fmt::format(
      "with recursive tree as (select {}::regclass::oid as part, 0 as depth "
      "union all select inhrelid, depth + 1 from pg_inherits "
      "join tree on inhparent = part) "
      "select part::regclass, relispartition "
      "from tree join pg_class c on c.oid = part "
      "where depth > 0 and (not relispartition "
      "or relkind = 'r' and relpersistence <> 'p') order by 1 limit 5",
      database.text_literal(layout.table)));
  std::vector<std::string> out;
  out.reserve(parts.size());
  for (const auto& part : parts)
    out.push_back(
        part[1] == "t"
            ? fmt::format("{0} is unlogged, so its rows are not published; "
                          "run: ALTER TABLE {0} SET LOGGED. To copy the rows "
                          "it missed, stop the source and drop slot \"{1}\"",
                          part[0], source.slot)
            : fmt::format("{} is an inheritance child, so its rows are not "
                          "published; poll {} instead",
                          part[0], layout.table));
  return out;
}

std::vector<std::string> replication_problems(outbox_database& database,
                                              const source_settings& source,
                                              const table_layout& layout) {
  if (source.slot.empty() || source.slot.size() > max_slot_name
      || source.slot.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_")
             != std::string::npos)
    return {fmt::format("slot name \"{}\" must have 1 to {} lowercase letters, "
                        "digits and underscores",
                        source.slot, max_slot_name)};
  if (source.publication.empty() || source.publication.size() > 63)
    return {"the publication name must have 1 to 63 bytes"};
  const auto server =
      database
          .select_all(fmt::format(
              "select current_setting('server_version_num')::int < 130000 "
              "or pg_is_in_recovery(), current_setting('wal_level'), "
              "current_setting('max_replication_slots')::int "
              "- (select count(*) from pg_replication_slots), "
              "has_database_privilege(current_database(), 'create') "
              "and pg_has_role(relowner, 'usage'), relkind = 'r' and exists "
              "(select from pg_inherits where inhparent = c.oid) "
              "from pg_class c where oid = {}::regclass",
              database.text_literal(layout.table)))
          .at(0);
  if (server[0] == "t")
    return {"logical replication needs a primary with PostgreSQL 13 or later"};

  std::vector<std::string> problems;
  const auto add = [&](std::string problem) {
    if (!problem.empty())
      problems.push_back(std::move(problem));
  };
  if (server[1] != "logical")
    add(fmt::format("wal_level is {}; run ALTER SYSTEM SET wal_level = logical "
                    "and restart the server",
                    server[1]));
  add(connection_problem(database, source, layout));
  if (server[4] == "t")
    add(fmt::format("table {} has inheritance children, whose rows would be "
                    "missed; poll it instead",
                    layout.table));
  auto needed = selecting_columns(source, layout);
  needed.push_back({"id", layout.find(source.columns.id)});
  needed.push_back({"published_at", layout.find(source.columns.published_at)});
  for (const auto& [role, column] : needed)
    if (column != nullptr && column->generated)
      add(fmt::format("{} column {} is generated, so it is not replicated; use "
                      "an ordinary column, or poll the table",
                      role, column->quoted));

  auto slot_name = source.slot;
  auto slot = find_slot(database, slot_name);
  if (!slot) {
    slot_name = copy_slot_name(source);
    slot = find_slot(database, slot_name);
    if (const int slots = slot ? 1 : 2; std::stoi(server[2]) < slots)
      add(fmt::format("the initial copy needs {} free replication slots and "
                      "the server has {}; raise max_replication_slots or drop "
                      "unused slots",
                      slots, server[2]));
  }
  if (slot && !slot->problem.empty())
    add(slot->problem);
  else if (has_publication(database, source))
    add(publication_problem(database, source, layout));
  else if (slot) // It could not decode what precedes a new publication.
    add(fmt::format("publication {} does not exist, but slot \"{}\" does; {}",
                    quote_name(source.publication), slot_name,
                    drop_slot_advice(slot_name)));
  else if (server[3] != "t")
    add(fmt::format("publication {} does not exist, and user {} cannot create "
                    "it; as the table's owner, run: {}",
                    quote_name(source.publication), layout.user,
                    create_publication_sql(source, layout)));
  return problems;
}

void create_missing_publication(outbox_database& database,
                                const source_settings& source,
                                const table_layout& layout) {
  if (!has_publication(database, source))
    database.select_all(create_publication_sql(source, layout));
}

} // namespace postrider::store
