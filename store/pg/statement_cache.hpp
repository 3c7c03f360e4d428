#pragma once

#include <pqxx/pqxx>
#include <string>
#include <unordered_map>

namespace postrider::store {

/// The prepared statements of one connection, by their text.
class statement_cache {
public:
  static constexpr std::size_t max_statements = 200;

  /// Prepares `sql` if it is new. Null if the cache is full.
  const std::string* name_of(pqxx::connection_base& link,
                             const std::string& sql) {
    if (const auto known = names_.find(sql); known != names_.end())
      return &known->second;
    if (names_.size() == max_statements)
      return nullptr;
    const auto name = "cached_" + std::to_string(names_.size());
    link.prepare(name, sql);
    return &names_.emplace(sql, name).first->second;
  }

private:
  std::unordered_map<std::string, std::string> names_;
};

} // namespace postrider::store
