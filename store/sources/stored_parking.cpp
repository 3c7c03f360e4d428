#include "store/sources/stored_parking.hpp"

#include "store/sources/row_copy.hpp"

#include <map>
#include <utility>

namespace postrider::store {

namespace {

constexpr pg::statement can_park{"can_park", R"(
select postrider.older_node('parked_rows') is null)"};

constexpr pg::statement has_parked{"has_parked", R"(
select exists (select from postrider.source_parked where source = $1::text))"};

// Waits for an `add_parked` whose connection was lost, and which may yet
// commit.
constexpr pg::statement await_parking{"await_parking", R"(
select from postrider.source where name = $1::text for no key update)"};

constexpr pg::statement count_parked{"count_parked", R"(
select tenant, count(*), sum(size)::int8, min(number)
from postrider.source_parked where source = $1::text group by tenant)"};

// The lock keeps the next owner from counting before these rows are committed.
constexpr pg::statement add_parked{"add_parked", R"(
with owned as (
  select name from postrider.source
  where name = $1::text and owner = $2::uuid and epoch = $3::int8 for share
), added as (
  insert into postrider.source_parked (
    source, tenant, size, row_id, occurred_ms, type, payload, row_tenant,
    ordering_key, kind, headers, content_type)
  select name, tenant, size, row_id, occurred_ms, type, payload, row_tenant,
         ordering_key, kind, headers, content_type
  from owned, unnest($4::text[], $5::int8[], $6::bytea[], $7::int8[],
                     $8::bytea[], $9::bytea[], $10::bytea[], $11::bytea[],
                     $12::bytea[], $13::bytea[], $14::bytea[])
    with ordinality as given(tenant, size, row_id, occurred_ms, type, payload,
                             row_tenant, ordering_key, kind, headers,
                             content_type, place)
  order by place
  returning tenant, size, number)
select tenant, count(*), sum(size)::int8, min(number)
from added group by tenant)"};

// `$3` skips the index entries of removed rows, which an old snapshot keeps.
constexpr pg::statement first_parked{"first_parked", R"(
select type, payload, row_tenant, ordering_key, kind, headers, content_type,
       occurred_ms, row_id, number, size
from (select *, sum(size) over (order by number) - size as bytes_before
      from (select * from postrider.source_parked
            where source = $1::text and tenant = $2::text and number >= $3::int8
            order by number limit $4::int8) as oldest) as sized
where bytes_before < $5::int8 order by number)"};

// Needs no fence: each of these rows has its event or its failure. Returns the
// number of the next row.
constexpr pg::statement remove_parked{"remove_parked", R"(
with removed as (
  delete from postrider.source_parked
  where source = $1::text and tenant = $2::text
    and number between $3::int8 and $4::int8)
select coalesce(min(number), 0) from postrider.source_parked
where source = $1::text and tenant = $2::text and number > $4::int8)"};

database with_default_timeouts(database where) {
  const database defaults{where.url};
  where.statement_timeout = defaults.statement_timeout;
  where.lock_timeout = defaults.lock_timeout;
  return where;
}

class stored_parking final : public parking {
public:
  explicit stored_parking(source_term term)
      : term_{std::move(term)},
        link_{with_default_timeouts(term_.connection->link.where()),
              {.application_name = "postrider parked rows"}} {}

  bool is_available() override { return term_.run(can_park, {}).boolean(0, 0); }

  std::vector<std::string> tenants() override {
    load();
    std::vector<std::string> out;
    out.reserve(queues_.size());
    for (const auto& one : queues_)
      out.push_back(one.first);
    return out;
  }

  parked_size size_of(const std::string& tenant) override {
    load();
    const auto found = queues_.find(tenant);
    return found == queues_.end() ? parked_size{} : found->second.size;
  }

  parked_size total() override {
    load();
    return total_;
  }

  void add(std::span<const parked_row> rows) override {
    pg::array tenants{pg::type::text};
    pg::array sizes{pg::type::int8};
    pg::array ids{pg::type::bytea};
    pg::array times{pg::type::int8};
    std::vector values(copied_values.size(), pg::array{pg::type::bytea});
    for (const auto& [tenant, row] : rows) {
      auto size = row_overhead;
      for (std::size_t i = 0; i < values.size(); ++i) {
        const auto& value = row->*copied_values.at(i);
        value ? values[i].bytes(*value) : values[i].null();
        size += value ? value->size() : 0;
      }
      tenants.bytes(tenant);
      sizes.int8(static_cast<std::int64_t>(size));
      ids.bytes(row->id);
      row->occurred_at
          ? times.int8(row->occurred_at->time_since_epoch().count())
          : times.null();
    }
    auto given = term_.fenced().add(tenants).add(sizes).add(ids).add(times);
    for (auto& one : values)
      given.add(std::move(one));
    change([&] { count_in(term_.write(add_parked, given, &link_)); });
  }

  std::vector<outbox_row> first(const std::string& tenant,
                                const outbox_limits& limits) override {
    load();
    handed_out_.clear();
    const auto found = queues_.find(tenant);
    if (found == queues_.end())
      return {};
    const auto rows =
        term_.run(first_parked,
                  term_.named()
                      .bytes(tenant)
                      .int8(found->second.first_number)
                      .int8(static_cast<std::int64_t>(limits.rows))
                      .int8(static_cast<std::int64_t>(limits.bytes)),
                  &link_);
    if (rows.size() == 0
        || rows.int8(0, after_copy + 1) != found->second.first_number) {
      is_loaded_ = false; // an operator has deleted rows
      return first(tenant, limits);
    }
    std::vector<outbox_row> out;
    for (int i = 0; i < rows.size(); ++i) {
      out.emplace_back(read_copy(rows, i)).id = rows.bytes(i, after_copy);
      handed_out_.push_back(
          {rows.int8(i, after_copy + 1),
           static_cast<std::size_t>(rows.int8(i, after_copy + 2))});
    }
    return out;
  }

  void remove(const std::string& tenant, std::size_t count) override {
    if (count == 0)
      return;
    const auto removed = std::span{handed_out_}.first(count);
    change([&] {
      const auto next = term_.run(remove_parked,
                                  term_.named()
                                      .bytes(tenant)
                                      .int8(removed.front().number)
                                      .int8(removed.back().number),
                                  &link_);
      queues_.at(tenant).first_number = next.int8(0, 0);
      parked_size size{count, 0};
      for (const auto& one : removed)
        size.bytes += one.bytes;
      count_out(tenant, size);
    });
  }

private:
  struct tenant_queue {
    parked_size size;
    std::int64_t first_number = 0;
  };

  struct stored_row {
    std::int64_t number;
    std::size_t bytes;
  };

  void load() {
    if (is_loaded_)
      return;
    queues_.clear();
    total_ = {};
    if (link_.opened() > 0)
      term_.run(await_parking, term_.named(), &link_);
    if (term_.run(has_parked, term_.named()).boolean(0, 0))
      count_in(term_.run(count_parked, term_.named(), &link_));
    is_loaded_ = true;
  }

  /// A write that throws may have been committed, so all is counted again.
  template <class Write>
  void change(Write write) {
    load();
    is_loaded_ = false;
    write();
    is_loaded_ = true;
  }

  void count_in(const pg::rows& sums) {
    for (int i = 0; i < sums.size(); ++i) {
      auto& queue = queues_
                        .try_emplace(std::string{sums.bytes(i, 0)},
                                     tenant_queue{{}, sums.int8(i, 3)})
                        .first->second;
      for (auto* size : {&queue.size, &total_}) {
        size->rows += static_cast<std::size_t>(sums.int8(i, 1));
        size->bytes += static_cast<std::size_t>(sums.int8(i, 2));
      }
    }
  }

  void count_out(const std::string& tenant, parked_size removed) {
    auto& left = queues_.at(tenant).size;
    for (auto* size : {&left, &total_}) {
      size->rows -= removed.rows;
      size->bytes -= removed.bytes;
    }
    if (left.rows == 0)
      queues_.erase(tenant);
  }

  source_term term_;
  pg::connection link_;
  bool is_loaded_ = false;
  std::map<std::string, tenant_queue> queues_;
  parked_size total_;
  std::vector<stored_row> handed_out_; ///< by the last call of `first`
};

} // namespace

std::unique_ptr<parking> make_stored_parking(source_term term) {
  return std::make_unique<stored_parking>(std::move(term));
}

} // namespace postrider::store
