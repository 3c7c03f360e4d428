#include "store/citus/sessions.hpp"

#include "store/citus/dialect.hpp"

#include <mutex>
#include <set>

namespace postrider::store::citus {

namespace {

struct connection_registry {
  std::mutex mutex;
  std::set<const pqxx::connection_base*> distributed;
};

connection_registry& registry() {
  // Never destroyed: threads may close connections while the process exits.
  static auto* const instance = new connection_registry;
  return *instance;
}

} // namespace

void set_distributed(const pqxx::connection_base& link, bool distributed) {
  const std::lock_guard lock{registry().mutex};
  if (distributed)
    registry().distributed.insert(&link);
  else
    registry().distributed.erase(&link);
}

bool is_distributed(const pqxx::transaction_base& work) {
  const std::lock_guard lock{registry().mutex};
  return registry().distributed.contains(&work.conn());
}

std::string sql_for(const pqxx::transaction_base& work, std::string_view sql) {
  return is_distributed(work) ? expand(sql) : std::string{sql};
}

} // namespace postrider::store::citus
