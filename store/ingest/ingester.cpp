#include "store/ingest/ingester.hpp"

#include "store/citus/workers.hpp"
#include "store/error.hpp"
#include "store/history/history_watch.hpp"
#include "store/ingest/batch_routes.hpp"
#include "store/ingest/ingest_parameters.hpp"
#include "store/pg/pg.hpp"

#include <algorithm>
#include <fmt/core.h>
#include <utility>

namespace postrider::store {

namespace {

// The last column is `delivery::endpoints_version`.
#define POSTRIDER_INGESTED                                                     \
  "select status, event, deliveries, made /*plain*/, "                         \
  "(select coalesce(max(version), 0) from postrider.endpoint) /*end*/"

constexpr pg::statement ingest_batch{"ingest", POSTRIDER_INGESTED R"(
       from postrider.ingest_events(
         $1::text[], $2::text[], $3::text[], $4::bytea[], $5::text[],
         $6::bytea[], $7::text[], $8::jsonb[], $9::text[], $10::text[],
         $11::text[], $12::text[], $13::text[], $14::timestamptz[],
         $15::bool, $16::text[], $17::timestamptz[], $18::timestamptz[],
         $19::text[], $20::bool[], payload_lifetimes => $21::int4[],
         max_work => nullif($22::int8, 0)::int4
         /*plain*/, routes => postrider.complete_routes(
           $1, $2, $16, nullif($22, 0)::int4 + 1, $23::int8, $24::int4[],
           $25::int4[], $26::text[], $27::int4[], $28::int8[], $29::int2[],
           $30::text[], $31::interval[], $32::text[]) /*end*/)
       order by ordinal)"};

// The lighter function for a lone event without delivery options.
constexpr pg::statement ingest_one{"ingest_one", POSTRIDER_INGESTED R"(
       from postrider.ingest_one(
         ($1::text[])[1], ($2::text[])[1], ($3::text[])[1], ($4::bytea[])[1],
         ($5::text[])[1], ($6::bytea[])[1], ($7::text[])[1], ($8::jsonb[])[1],
         ($9::text[])[1], ($10::text[])[1], ($11::text[])[1],
         ($12::text[])[1], ($13::text[])[1], ($14::timestamptz[])[1],
         $15::bool, ($16::text[])[1]))"};

constexpr pg::statement ingest_rows{"ingest_rows", POSTRIDER_INGESTED R"(
       from postrider.ingest_rows(
         $1::text[], $2::text[], $3::text[], $4::bytea[], $5::text[],
         $6::bytea[], $7::text[], $8::jsonb[], $9::text[], $10::text[],
         $11::text[], $12::text[], $13::text[], $14::timestamptz[],
         $15::bool, $16::text[], $17::bool,
         max_work => nullif($18::int8, 0)::int4
         /*plain*/, routes => postrider.complete_routes(
           $1, $2, $16, nullif($18, 0)::int4 + 1, $19::int8, $20::int4[],
           $21::int4[], $22::text[], $23::int4[], $24::int8[], $25::int2[],
           $26::text[], $27::interval[], $28::text[]) /*end*/)
       order by ordinal)"};

#undef POSTRIDER_INGESTED

constexpr int made_column = 3;
constexpr int version_column = 4;

bool has_chosen_endpoints(const new_event& event) {
  return !event.endpoint_ids.empty();
}

bool has_delivery_options(const new_event& event) {
  return event.deliver_at || event.expires_at || has_chosen_endpoints(event)
         || event.immediate || event.payload_lifetime;
}

ingest_result::status status_of(std::string_view word) {
  using status = ingest_result::status;
  constexpr std::pair<std::string_view, status> words[] = {
      {"accepted", status::accepted},
      {"duplicate", status::duplicate},
      {"key_conflict", status::key_conflict},
      {"unknown_tenant", status::unknown_tenant},
      {"not_one_receiver", status::not_one_receiver},
      {"unknown_endpoint", status::not_one_receiver},
      {"deferred", status::deferred},
      {"too_costly", status::deferred},
      {"older_node", status::older_node}};
  for (const auto& [name, value] : words)
    if (name == word)
      return value;
  throw error{error::kind::broken,
              fmt::format("postrider.ingest_events returned `{}`", word)};
}

/// What `ingest_events` tells of a delivery: the place of its event in the batch from
/// 1, its id, its endpoint or 0, its partition, its stream, milliseconds left.
constexpr std::size_t told_of_one = 6;

std::vector<fresh_delivery> made_of(std::span<const std::int64_t> told,
                                    std::span<const new_event> batch,
                                    std::span<const ingest_result> results) {
  std::vector<fresh_delivery> out;
  out.reserve(told.size() / told_of_one);
  for (; told.size() >= told_of_one; told = told.subspan(told_of_one)) {
    const auto event = static_cast<std::size_t>(told[0] - 1);
    fresh_delivery one;
    one.row.id = told[1];
    one.row.endpoint = told[2];
    one.row.partition = static_cast<std::uint16_t>(told[3]);
    one.row.stream = told[4];
    one.row.remaining = std::chrono::milliseconds{told[5]};
    one.row.event = results[event].id;
    one.row.size = static_cast<std::int32_t>(batch[event].payload.size());
    one.queued = one.row.endpoint != 0;
    out.push_back(one);
  }
  return out;
}

} // namespace

// What a repeat finds may have been committed while a synchronous standby was
// gone, by a commit that nobody was told of. This one waits for the standby,
// and with it for all that lies before it in the log.
constexpr pg::statement confirm{"confirm", R"(
select pg_logical_emit_message(true, 'postrider', '')
where current_setting('synchronous_standby_names') <> '')"};

class ingester::impl {
public:
  impl(database where, std::shared_ptr<route_cache> routes)
      : link_{std::move(where), {.application_name = "postrider ingest"}},
        workers_{link_, {.application_name = "postrider ingest"}},
        routes_{std::move(routes)} {}

  ingested ingest(std::span<const new_event> batch, bool tell,
                  std::int64_t max_work) {
    if (batch.empty())
      return {};
    const bool distributed = link_.distributed();
    const auto rows = write(batch, tell, max_work, distributed);
    if (rows.size() != static_cast<int>(batch.size()))
      throw error{
          error::kind::broken,
          fmt::format("postrider.ingest_events returned results for {} of {} events",
                      rows.size(), batch.size())};
    ingested all;
    all.distributed = distributed;
    auto& out = all.results;
    out.resize(batch.size());
    for (int row = 0; row < rows.size(); ++row) {
      auto& result = out[static_cast<std::size_t>(row)];
      result.what = status_of(rows.bytes(row, 0));
      if (!rows.null(row, 1))
        result.id = rows.id(row, 1);
      result.deliveries = rows.int4(row, 2);
      if (result.what == ingest_result::status::not_one_receiver
          && rows.bytes(row, 0) == "unknown_endpoint")
        result.unknown_endpoint = std::exchange(result.deliveries, 0);
      if (result.what == ingest_result::status::unknown_tenant)
        routes_->forget(batch[static_cast<std::size_t>(row)].tenant);
    }
    if (!distributed)
      routes_->note_version(rows.int8(0, version_column),
                            std::chrono::steady_clock::now());
    if (rows.bytes(0, 0) == "too_costly")
      for (auto& result : out)
        all.excess_work.push_back(std::exchange(result.deliveries, 0));
    if (std::ranges::any_of(out, [](const auto& one) {
          return one.what == ingest_result::status::duplicate;
        })) {
      link_.run(confirm, {});
      if (distributed)
        workers_.run_on_each(confirm);
    }
    if (const auto history = history_watch::of(link_.where()))
      for (const auto& one : out)
        if (one.what == ingest_result::status::accepted) {
          history->note_event(one.id);
          break;
        }
    all.made = made_of(rows.int8s(0, made_column), batch, out);
    for (auto& one : all.made)
      one.row.endpoints_version = rows.int8(0, version_column);
    return all;
  }

private:
  pg::rows write(std::span<const new_event> batch, bool tell,
                 std::int64_t max_work, bool distributed) {
    // On Citus a commit can return before every worker shows its rows.
    auto given = ingest_parameters(batch, tell && !distributed);
    const auto rule = batch.front().rule;
    const bool are_rows = rule != batch_rule::independent;
    const bool has_options =
        !are_rows && std::ranges::any_of(batch, has_delivery_options);
    if (are_rows)
      given.boolean(rule == batch_rule::strict);
    else if (batch.size() == 1 && !has_options && max_work == 0)
      return link_.run(ingest_one, given);
    else
      add_delivery_options(given, batch);
    given.int8(max_work);

    const auto& what = are_rows ? ingest_rows : ingest_batch;
    // Citus workers have no endpoints and no scheduled deliveries. Checking
    // cached routes would need the coordinator, as routing does.
    if (distributed)
      return has_options ? link_.run(what, given) : workers_.run(what, given);
    if (std::ranges::any_of(batch, has_chosen_endpoints))
      add_no_routes(given);
    else
      add_cached_routes(given, batch, *routes_, link_);
    return link_.run(what, given);
  }

  pg::connection link_;
  citus::workers workers_;
  std::shared_ptr<route_cache> routes_;
};

ingester::ingester(database where, std::shared_ptr<route_cache> routes)
    : impl_{std::make_unique<impl>(std::move(where), std::move(routes))} {}
ingester::~ingester() = default;

std::vector<ingest_result> ingester::ingest(std::span<const new_event> batch) {
  return impl_->ingest(batch, false, 0).results;
}

ingested ingester::ingest_and_tell(std::span<const new_event> batch,
                                   std::int64_t max_work) {
  return impl_->ingest(batch, true, std::min<std::int64_t>(max_work, 1 << 30));
}

} // namespace postrider::store
