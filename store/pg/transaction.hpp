#pragma once

#include "store/pg/statement_cache.hpp"

#include <pqxx/pqxx>
#include <set>
#include <string>
#include <string_view>

namespace postrider::store {

/// A libpqxx transaction that sends each statement in the form that its
/// database needs (store/pg/dialect.hpp). The `exec` functions are those of
/// `pqxx::work`. Rolls back unless committed.
class transaction {
public:
  transaction(pqxx::connection_base& link, bool distributed,
              statement_cache& statements)
      : work_{link}, distributed_{distributed}, statements_{statements} {}

  /// Whether the database is distributed with Citus.
  bool distributed() const { return distributed_; }

  /// For a transaction that repeats its statements: from here on, those with
  /// parameters are prepared, and planned once. Has no effect on Citus, which
  /// cannot plan every statement without its values.
  void reuse_plans();
  /// For a transaction that is itself repeated, on tables that stay small: its
  /// statements with parameters are prepared, and their plans outlast it.
  void keep_plans() { reuses_plans_ = !distributed_; }

  pqxx::result exec(std::string_view sql) { return work_.exec(adapt(sql)); }
  pqxx::result exec0(std::string_view sql) { return work_.exec0(adapt(sql)); }
  pqxx::row exec1(std::string_view sql) { return work_.exec1(adapt(sql)); }

  template <class... Args>
  pqxx::result exec_params(std::string_view sql, Args&&... args) {
    if (const auto* name = prepared_name(sql))
      return work_.exec_prepared(*name, std::forward<Args>(args)...);
    return work_.exec_params(adapt(sql), std::forward<Args>(args)...);
  }
  template <class... Args>
  pqxx::result exec_params0(std::string_view sql, Args&&... args) {
    if (const auto* name = prepared_name(sql))
      return work_.exec_prepared0(*name, std::forward<Args>(args)...);
    return work_.exec_params0(adapt(sql), std::forward<Args>(args)...);
  }
  template <class... Args>
  pqxx::row exec_params1(std::string_view sql, Args&&... args) {
    if (const auto* name = prepared_name(sql))
      return work_.exec_prepared1(*name, std::forward<Args>(args)...);
    return work_.exec_params1(adapt(sql), std::forward<Args>(args)...);
  }

  /// For a statement whose text varies.
  void exec_unprepared(std::string_view sql,
                       const std::vector<std::string>& values) {
    work_.exec_params0(adapt(sql), pqxx::prepare::make_dynamic_params(values));
  }

  /// Those that `require_feature` has found usable in this transaction.
  std::set<std::string>& usable_features() { return usable_features_; }

  /// `text` as an SQL literal, in which nothing is taken for a Citus marker.
  std::string quote(const std::string& text) const;

  void commit() { work_.commit(); }

private:
  std::string adapt(std::string_view sql) const;
  const std::string* prepared_name(std::string_view sql);

  pqxx::work work_;
  bool distributed_;
  statement_cache& statements_;
  std::set<std::string> usable_features_;
  bool reuses_plans_ = false;
};

} // namespace postrider::store
