#include "store/catalog/imports/endpoint_counts.hpp"

#include "store/pg/transaction.hpp"

namespace postrider::store {

namespace {

constexpr std::size_t max_counted_tenants = 10'000;
constexpr std::chrono::seconds max_count_age{30};

// A row comparison, which the primary key cannot serve.
constexpr const char* count_newer_sql = R"(
select count(*), coalesce(max(id), $2::int8) from postrider.endpoint
where (tenant, id) > ($1, $2::int8) and tenant <= $1 and deleted_at is null)";

} // namespace

int endpoint_counts::count(transaction& work, const std::string& tenant,
                           int exact_from) {
  const auto now = std::chrono::steady_clock::now();
  if (now >= expires_ || known_.size() >= max_counted_tenants) {
    known_.clear();
    expires_ = now + max_count_age;
  }
  const auto with_newer = [&](counted base) -> counted {
    const auto row = work.exec_params1(count_newer_sql, tenant, base.last_id);
    return {base.endpoints + row[0].as<int>(), row[1].as<std::int64_t>()};
  };
  auto& known = known_[tenant];
  const bool exact = known.endpoints == 0;
  known = with_newer(known);
  if (!exact && known.endpoints >= exact_from)
    known = with_newer({});
  return known.endpoints;
}

} // namespace postrider::store
