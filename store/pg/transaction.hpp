#pragma once

#include <pqxx/pqxx>
#include <string>
#include <string_view>

namespace postrider::store {

/// A libpqxx transaction that sends each statement in the form that its
/// database needs (store/citus/dialect.hpp). The `exec` functions are those of
/// `pqxx::work`. Rolls back unless committed.
class transaction {
public:
  transaction(pqxx::connection_base& link, bool distributed)
      : work_{link}, distributed_{distributed} {}

  /// Whether the database is distributed with Citus.
  bool distributed() const { return distributed_; }

  pqxx::result exec(std::string_view sql) { return work_.exec(adapt(sql)); }
  pqxx::result exec0(std::string_view sql) { return work_.exec0(adapt(sql)); }
  pqxx::row exec1(std::string_view sql) { return work_.exec1(adapt(sql)); }

  template <class... Args>
  pqxx::result exec_params(std::string_view sql, Args&&... args) {
    return work_.exec_params(adapt(sql), std::forward<Args>(args)...);
  }
  template <class... Args>
  pqxx::result exec_params0(std::string_view sql, Args&&... args) {
    return work_.exec_params0(adapt(sql), std::forward<Args>(args)...);
  }
  template <class... Args>
  pqxx::row exec_params1(std::string_view sql, Args&&... args) {
    return work_.exec_params1(adapt(sql), std::forward<Args>(args)...);
  }

  /// `text` as an SQL literal, in which nothing is taken for a Citus marker.
  std::string quote(const std::string& text) const;

  void commit() { work_.commit(); }

private:
  std::string adapt(std::string_view sql) const;

  pqxx::work work_;
  bool distributed_;
};

} // namespace postrider::store
