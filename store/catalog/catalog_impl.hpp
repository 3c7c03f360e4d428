#pragma once

#include "store/catalog/access/audit.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/history.hpp"
#include "store/catalog/imports/endpoint_counts.hpp"
#include "store/pg/session.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace postrider::store {

class catalog::impl {
public:
  explicit impl(database at)
      : where{std::move(at)}, link{where, "postrider catalog"} {}

  database where;
  session link;
  secret_keys_ptr keys; ///< may be null
  int calls_begun = 0;  ///< with an Idempotency-Key
  author by;
  tenant_quota quota;
  endpoint_counts counts; ///< for imports
};

/// Milliseconds since 1970, as the statements of the catalog give times.
time_ms time_of(const pqxx::field& field);
std::optional<time_ms> optional_time_of(const pqxx::field& field);
std::optional<std::int64_t> number_of(const std::optional<time_ms>& time);
std::optional<std::string> optional_text_of(const pqxx::field& field);
/// Empty for null.
std::string text_of(const pqxx::field& field);
std::optional<int> optional_int_of(const pqxx::field& field);
std::optional<std::chrono::seconds>
optional_seconds_of(const pqxx::field& field);
uuid id_of(const pqxx::field& field);
end_reason reason_of(const pqxx::field& field);

/// Rows per page, whatever was asked for.
int bounded_limit(const page& where);
int bounded_limit(int limit);

/// For a statement whose plan has to be nested walks that end at the limit;
/// one that hashes or sorts whole tables for a page of rows is never right.
void walk_only(transaction& work);

} // namespace postrider::store
