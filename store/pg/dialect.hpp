#pragma once

#include <string>
#include <string_view>

// One statement text serves plain PostgreSQL and Citus. Where the two differ,
// it has comments that only `expand` acts on:
//
//   /*citus: TEXT */           TEXT is added on Citus
//   /*plain*/ TEXT /*end*/     TEXT is removed on Citus
//
// store/pg expands every statement that it sends to a distributed database, so
// pass users' text as a parameter or through `transaction::quote`.
namespace postrider::store::citus {

/// The statement as Citus runs it. Markers may nest. Throws a `defect` if one
/// is not closed.
std::string expand(std::string_view sql);

// Citus runs a lateral subquery with a limit only if it is joined to another
// distributed table by partition. These make the FROM item `rows`, which is
// called `alias`, such a table with the added column `home`. The subquery adds
// `at_home` to its conditions.

/// One row for each of `rows`, which have the column `partition`.
std::string per_partition(std::string_view rows, std::string_view alias);
/// One row for each partition that the endpoint's deliveries can be stored in.
/// `rows` have the columns `endpoint` and `partition`.
std::string per_endpoint(std::string_view rows, std::string_view alias);

/// A further condition, on Citus only: `table.partition = alias.home`.
std::string at_home(std::string_view table, std::string_view alias);

/// A command that applies `settings`, each `set local …;`, to the rest of the
/// transaction here and on the servers that hold the shards. It must be sent
/// alone, because Citus forwards the text of the whole message.
std::string on_all_shards(std::string_view settings);

} // namespace postrider::store::citus
