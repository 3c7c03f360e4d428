#pragma once

#include <pqxx/pqxx>
#include <string>
#include <string_view>

// Which libpqxx connections lead to a distributed database. Thread-safe.
namespace postrider::store::citus {

/// Must be called with false before the connection is destroyed.
void set_distributed(const pqxx::connection_base& link, bool distributed);

bool is_distributed(const pqxx::transaction_base& work);

/// `sql` in the form for this transaction's database; see dialect.hpp.
std::string sql_for(const pqxx::transaction_base& work, std::string_view sql);

} // namespace postrider::store::citus
