#include "store/catalog/catalog.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/error.hpp"
#include "store/history/history_watch.hpp"
#include "store/pg/dialect.hpp"

#include <algorithm>
#include <utility>

namespace postrider::store {

namespace {

constexpr int largest_page = 1'000;

} // namespace

time_ms time_of(const pqxx::field& field) {
  return time_ms{std::chrono::milliseconds{field.as<std::int64_t>()}};
}

std::optional<time_ms> optional_time_of(const pqxx::field& field) {
  if (field.is_null())
    return std::nullopt;
  return time_of(field);
}

std::optional<std::int64_t> number_of(const std::optional<time_ms>& time) {
  if (!time)
    return std::nullopt;
  return time->time_since_epoch().count();
}

std::optional<std::string> optional_text_of(const pqxx::field& field) {
  if (field.is_null())
    return std::nullopt;
  return field.as<std::string>();
}

std::string text_of(const pqxx::field& field) {
  return field.is_null() ? std::string{} : field.as<std::string>();
}

std::optional<int> optional_int_of(const pqxx::field& field) {
  if (field.is_null())
    return std::nullopt;
  return field.as<int>();
}

std::optional<std::chrono::seconds>
optional_seconds_of(const pqxx::field& field) {
  if (field.is_null())
    return std::nullopt;
  return std::chrono::seconds{field.as<std::int64_t>()};
}

uuid id_of(const pqxx::field& field) {
  const auto id = parse_uuid(field.c_str());
  if (!id)
    throw error{error::kind::defect, "the database returned an invalid UUID"};
  return *id;
}

end_reason reason_of(const pqxx::field& field) {
  return parse_end_reason(field.c_str()).value_or(end_reason::none);
}

int bounded_limit(const page& where) {
  return bounded_limit(where.limit);
}

int bounded_limit(int limit) {
  return std::clamp(limit, 1, largest_page);
}

// Bitmaps and parallel workers read on past the limit; of a table that it takes
// for empty the server would read the whole.
void walk_only(transaction& work) {
  const std::string settings = "set local enable_hashjoin = off; "
                               "set local enable_mergejoin = off; "
                               "set local enable_bitmapscan = off; "
                               "set local max_parallel_workers_per_gather = 0; "
                               "set local enable_seqscan = off; "
                               "set local jit = off;";
  work.exec0(work.distributed() ? citus::on_all_shards(settings) : settings);
}

catalog::catalog(database where)
    : impl_{std::make_unique<impl>(std::move(where))} {}

catalog::~catalog() = default;

std::uint64_t catalog::history_generation() const {
  const auto history = history_watch::of(impl_->where);
  return history ? history->generation() : 0;
}

void catalog::hold_to(const tenant_quota& quota) {
  impl_->quota = quota;
}

void catalog::use_secret_keys(secret_keys_ptr keys) {
  impl_->keys = std::move(keys);
}

void catalog::use_secret_key(std::string_view keys) {
  const auto made = std::make_shared<secret_keys>();
  made->use(box_of(keys));
  use_secret_keys(made);
}

} // namespace postrider::store
