#include "store/sources/source_store.hpp"

#include "core/crypto/signature.hpp"
#include "core/utf8.hpp"
#include "store/sources/row_copy.hpp"
#include "store/sources/source_journal.hpp"
#include "store/sources/stored_parking.hpp"

#include <algorithm>
#include <utility>

namespace postrider::store {

namespace {

constexpr pg::statement renew_source{"renew_source", R"(
insert into postrider.source as s (
  name, kind, owner, owner_name, expires_at, state, lag_ms, retained_wal, error,
  error_at, slot_epoch, node)
values ($1::text, $2::text, $3::uuid, $4::text,
        now() + $5::int8 * interval '1 ms', $6::text, $7::int8, $8::int8,
        nullif($9::text, ''), case when $9::text <> '' then now() end, 1,
        $13::uuid)
on conflict (name) do update
set epoch = s.epoch + ((s.owner = excluded.owner and s.expires_at > now())
                       is not true)::int,
    slot_epoch = s.epoch + ((s.owner = excluded.owner and s.expires_at > now())
                            is not true)::int,
    slot_position = case
      when s.kind <> excluded.kind then null
      when s.slot_epoch = s.epoch then s.slot_position
      when s.slot_position is not null or s.retained_wal is not null then 0 end,
    kind = excluded.kind, owner = excluded.owner,
    owner_name = excluded.owner_name, expires_at = excluded.expires_at,
    reported_at = now(), state = excluded.state, lag_ms = excluded.lag_ms,
    retained_wal = excluded.retained_wal,
    error = coalesce(excluded.error, s.error),
    error_at = coalesce(excluded.error_at, s.error_at),
    parked_rows = coalesce($10::int8, s.parked_rows),
    parked_percent = coalesce($11::int8, s.parked_percent),
    parked_ms = coalesce($12::int8, s.parked_ms), node = excluded.node,
    reserved_until = case when s.owner = excluded.owner then s.reserved_until end
where s.owner = excluded.owner
   or (s.owner is null or s.expires_at <= now())
      and (s.reserved_until > now() and s.successor <> excluded.owner) is not true
returning epoch,
  (select count(requested) from postrider.source_failure where source = s.name),
  (select count(*) from postrider.source_failure where source = s.name),
  (slot_lost_at is not null)::int::int8, (reserved_until > now()) is true)"};

// Asks for one source of the owner that has the most, if that is at least two
// more. An owner gets one request at a time, which lasts while it is repeated.
constexpr pg::statement request_source{"request_source", R"(
with leased as materialized (
  select name, owner, successor, reserved_until > now() as is_requested,
         count(*) over (partition by owner) as owned
  from postrider.source where owner is not null and expires_at > now())
update postrider.source
set successor = $1::uuid, reserved_until = now() + interval '3 s'
where name = (
  select name from leased l
  where name = any($2::text[])
    and owned >= 2 + (select count(*) from leased where owner = $1::uuid)
    and not exists (select from leased o where o.owner = l.owner
                      and o.is_requested and o.successor <> $1::uuid)
  order by is_requested is true desc, owned desc, name limit 1))"};

constexpr pg::statement release_source{"release_source", R"(
update postrider.source set owner = null
where name = $1::text and owner = $2::uuid)"};

constexpr pg::statement list_failures{"list_failures", R"(
select row_id, reason, requested from postrider.source_failure
where source = $1::text order by number)"};

constexpr pg::statement read_failure{"read_failure", R"(
select type, payload, tenant, ordering_key, kind, headers, content_type,
       occurred_ms, read_error
from postrider.source_failure
where source = $1::text and sha256(row_id) = sha256($2::bytea)
  and read_error is not null)"};

constexpr pg::statement read_slot_position{"read_slot_position", R"(
select slot_position from postrider.source
where name = $1::text and slot_position is not null)"};

constexpr pg::statement read_checkpoint{"read_checkpoint", R"(
select stream, positions from postrider.source_position where source = $1::text)"};

// The following return a row only if the lease is still ours.
constexpr pg::statement record_source_checkpoint{"record_checkpoint", R"(
insert into postrider.source_position (source, stream, positions)
select name, $4::bytea, $5::int8[] from postrider.source
where name = $1::text and owner = $2::uuid and epoch = $3::int8 for share
on conflict (source) do update
set stream = excluded.stream, positions = excluded.positions
returning true)"};

constexpr pg::statement record_source_warning{"record_source_warning", R"(
update postrider.source set error = $4::text, error_at = now()
where name = $1::text and owner = $2::uuid and epoch = $3::int8
returning true)"};

constexpr pg::statement record_slot_position{"record_slot_position", R"(
update postrider.source set slot_position = $4::int8
where name = $1::text and owner = $2::uuid and epoch = $3::int8
returning true)"};

constexpr pg::statement record_slot_loss{"record_slot_loss", R"(
update postrider.source
set slot_position = null, slot_lost_at = now(), slot_loss = $4::text,
    error = $4::text, error_at = now()
where name = $1::text and owner = $2::uuid and epoch = $3::int8
returning true)"};

constexpr pg::statement record_failure{"record_failure", R"(
insert into postrider.source_failure as f (
  source, row_id, reason, type, payload, tenant, ordering_key, kind, headers,
  content_type, occurred_ms, read_error)
select name, $4::bytea, $5::text, $6::bytea, $7::bytea, $8::bytea, $9::bytea,
       $10::bytea, $11::bytea, $12::bytea, $13::int8, $14::bytea
from postrider.source
where name = $1::text and owner = $2::uuid and epoch = $3::int8 for share
on conflict (source, sha256(row_id)) do update
set reason = excluded.reason, failed_at = now(),
    requested = nullif(f.requested, 'retry'), type = excluded.type,
    payload = excluded.payload, tenant = excluded.tenant,
    ordering_key = excluded.ordering_key, kind = excluded.kind,
    headers = excluded.headers, content_type = excluded.content_type,
    occurred_ms = excluded.occurred_ms, read_error = excluded.read_error
returning true)"};

constexpr pg::statement remove_failure{"remove_failure", R"(
with owned as (
  select name from postrider.source
  where name = $1::text and owner = $2::uuid and epoch = $3::int8 for share
), removed as (
  delete from postrider.source_failure using owned
  where source = name and sha256(row_id) = sha256($4::bytea))
select true from owned)"};

/// At most 1,000 bytes that a text column accepts. A message may quote a row or
/// another database.
std::string storable_message(std::string_view text) {
  std::string out;
  while (!text.empty() && out.size() <= 996) {
    const auto length = text[0] == '\0' ? 0 : utf8_length(text);
    out += length == 0 ? "?" : text.substr(0, length);
    text.remove_prefix(std::max<std::size_t>(length, 1));
  }
  return out;
}

uuid random_owner_id() {
  uuid out;
  std::ranges::copy(random_bytes(out.bytes.size()), out.bytes.begin());
  return out;
}

class stored_journal final : public source_journal {
public:
  explicit stored_journal(source_term term)
      : term_{std::move(term)}, parked_{make_stored_parking(term_)} {}

  std::optional<std::uint64_t> position() override {
    const auto rows = term_.run(read_slot_position, term_.named());
    if (rows.size() == 0)
      return std::nullopt;
    return static_cast<std::uint64_t>(rows.int8(0, 0));
  }

  void record_position(std::uint64_t reached) override {
    term_.write(record_slot_position,
                term_.fenced().int8(static_cast<std::int64_t>(reached)));
  }

  void record_loss(const std::string& reason) override {
    term_.write(record_slot_loss,
                term_.fenced().bytes(storable_message(reason)));
  }

  void record_warning(const std::string& text) override {
    term_.write(record_source_warning,
                term_.fenced().bytes(storable_message(text)));
  }

  queue_position checkpoint() override {
    const auto rows = term_.run(read_checkpoint, term_.named());
    if (rows.size() == 0)
      return {};
    return {std::string{rows.bytes(0, 0)}, rows.int8s(0, 1)};
  }

  void record_checkpoint(const queue_position& reached) override {
    pg::array positions{pg::type::int8};
    for (const auto one : reached.positions)
      positions.int8(one);
    term_.write(record_source_checkpoint,
                term_.fenced().bytes(reached.stream).add(positions));
  }

  parking& parked() override { return *parked_; }

private:
  source_term term_;
  std::unique_ptr<parking> parked_;
};

class stored_failures final : public failure_log {
public:
  explicit stored_failures(source_term term)
      : term_{std::move(term)}, journal_{term_} {}

  std::vector<failed_row> list() override {
    const auto rows = term_.run(list_failures, term_.named());
    std::vector<failed_row> out;
    out.reserve(static_cast<std::size_t>(rows.size()));
    for (int i = 0; i < rows.size(); ++i)
      out.push_back({std::string{rows.bytes(i, 0)},
                     std::string{rows.bytes(i, 1)},
                     rows.null(i, 2)               ? failure_request::none
                     : rows.bytes(i, 2) == "retry" ? failure_request::retry
                                                   : failure_request::discard});
    return out;
  }

  void record(const outbox_row& row, const std::string& reason,
              bool keep_copy) override {
    auto given = term_.fenced();
    given.bytes(row.id).bytes(storable_message(reason));
    for (const auto value : copied_values)
      (keep_copy && row.*value) ? given.bytes(*(row.*value)) : given.null();
    (keep_copy && row.occurred_at)
        ? given.int8(row.occurred_at->time_since_epoch().count())
        : given.null();
    keep_copy ? given.bytes(row.error) : given.null();
    term_.write(record_failure, given);
  }

  std::optional<outbox_row> copy_of(const std::string& id) override {
    const auto rows = term_.run(read_failure, term_.named().bytes(id));
    if (rows.size() == 0)
      return std::nullopt;
    auto out = read_copy(rows, 0);
    out.id = id;
    out.error = rows.bytes(0, after_copy);
    return out;
  }

  void remove(const std::string& id) override {
    term_.write(remove_failure, term_.fenced().bytes(id));
  }

  source_journal* journal() override { return &journal_; }

private:
  source_term term_;
  stored_journal journal_;
};

} // namespace

struct source_store::impl {
  std::shared_ptr<lease_connection> connection;
  std::string node_name;
  std::chrono::milliseconds lease;
  uuid owner = random_owner_id();
};

source_store::source_store(const database& where, std::string node_name,
                           std::chrono::milliseconds lease)
    : impl_{new impl{std::make_shared<lease_connection>(where),
                     std::move(node_name), lease}} {}

source_store::~source_store() = default;

std::optional<source_lease> source_store::renew(const source_settings& source,
                                                const source_status& status,
                                                const uuid& node) {
  const auto& parked = status.parked;
  // It goes on with the other tenants, but operators have to see that one
  // waits.
  const bool is_partly_throttled = status.state == source_state::running
                                   && parked && !parked->reason.empty();
  const auto state =
      is_partly_throttled ? source_state::throttled : status.state;
  pg::params given;
  given.bytes(source.name)
      .bytes(source_kind_names.at(static_cast<std::size_t>(source.kind)))
      .id(impl_->owner)
      .bytes(impl_->node_name)
      .int8(impl_->lease.count())
      .bytes(source_state_names.at(static_cast<std::size_t>(state)))
      .int8(status.lag.count());
  status.retained_wal_bytes ? given.int8(*status.retained_wal_bytes)
                            : given.null();
  given.bytes(
      storable_message(is_partly_throttled ? parked->reason : status.error));
  parked
      ? given.int8(parked->rows).int8(parked->percent).int8(parked->age.count())
      : given.null().null().null();
  given.id(node);
  const auto rows = impl_->connection->run(renew_source, given);
  if (rows.size() == 0)
    return std::nullopt;
  return source_lease{rows.int8(0, 0), rows.int8(0, 1), rows.int8(0, 2),
                      rows.int8(0, 3) != 0, rows.boolean(0, 4)};
}

void source_store::request_one_of(const std::vector<std::string>& sources) {
  pg::array names{pg::type::text};
  for (const auto& name : sources)
    names.bytes(name);
  impl_->connection->run(request_source,
                         pg::params{}.id(impl_->owner).add(names));
}

void source_store::release(const std::string& source) {
  impl_->connection->run(release_source,
                         pg::params{}.bytes(source).id(impl_->owner));
}

std::unique_ptr<failure_log> source_store::failures(const std::string& source,
                                                    std::int64_t epoch) const {
  return std::make_unique<stored_failures>(
      source_term{impl_->connection, source, impl_->owner, epoch});
}

} // namespace postrider::store
