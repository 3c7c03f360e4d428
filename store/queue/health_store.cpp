#include "store/queue/health_store.hpp"

#include "store/queue/ending_finder.hpp"
#include "store/queue/health_statements.hpp"

#include <map>
#include <utility>

namespace postrider::store {

namespace {

using std::chrono::milliseconds;

// A few milliseconds of work, and as long a lock.
constexpr std::int32_t chunk = 1'000;

void span_or_null(pg::params& to, const std::optional<milliseconds>& span) {
  if (span)
    to.int8(span->count());
  else
    to.null();
}

pg::params params_of(const health_move& one, const uuid& node) {
  pg::params out;
  out.id(node).int8(one.epoch).int8(one.endpoint).int8(one.known);
  out.bytes(one.name).bytes(to_string(one.state)).bytes(to_string(one.cause));
  out.bytes(one.by_receiver ? "receiver" : "engine").int4(one.rung);
  span_or_null(out, one.trial_in);
  out.boolean(one.in_incident).int8(one.retire_after.count());
  span_or_null(out, one.pause_for);
  out.boolean(one.shedding).int4(one.held_max).boolean(one.releasing);
  return out;
}

chunk_done read_chunk(const pg::rows& from, std::int64_t after) {
  chunk_done out;
  out.upto = from.null(0, 0) ? after : from.int8(0, 0);
  out.whole = from.int4(0, 1) < chunk;
  out.rows = from.int4(0, 2);
  return out;
}

} // namespace

class health_store::impl {
public:
  impl(database where, const uuid& who)
      : link{std::move(where),
             {.application_name = "postrider health",
              .settings = statements::health_settings()}},
        node{who} {}

  pg::connection link;
  uuid node;
  ending_finder endings{link};
};

health_store::health_store(database where, uuid node)
    : impl_{std::make_unique<impl>(std::move(where), node)} {}

health_store::~health_store() = default;

std::optional<std::int64_t> health_store::move(const health_move& what) {
  if (what.suspended_for)
    impl_->link.run(statements::excuse_suspension,
                    pg::params{}
                        .int8(what.endpoint)
                        .int8(what.known)
                        .int8(what.suspended_for->count()));
  const auto found =
      impl_->link.run(statements::move_health, params_of(what, impl_->node));
  if (found.null(0, 0))
    return std::nullopt;
  return found.int8(0, 0);
}

health_record health_store::record(std::int64_t endpoint) {
  const auto found =
      impl_->link.run(statements::health_of, pg::params{}.int8(endpoint));
  return found.size() == 0 ? health_record{} : read_health(found, 0, 0);
}

chunk_done health_store::hold(std::int64_t endpoint, std::uint16_t partition,
                              std::int64_t epoch, std::int64_t after) {
  pg::params given;
  given.id(impl_->node).int8(endpoint);
  given.int2(static_cast<std::int16_t>(partition));
  given.int8(epoch).int8(after).int4(chunk);
  return read_chunk(impl_->link.run(statements::hold_chunk, given), after);
}

found_endings health_store::find_endings(const ending_search& search) {
  return impl_->endings.find(search);
}

int health_store::rescue_held() {
  return impl_->link.run(statements::rescue_held, {}).int4(0, 0);
}

void health_store::record_uptime(int chunk_size) {
  impl_->link.run(statements::record_uptime,
                  pg::params{}.id(impl_->node).int4(chunk_size));
}

void health_store::store_bottlenecks(const bottlenecks& current) {
  pg::array endpoints{pg::type::int8};
  pg::array causes{pg::type::text};
  pg::array numbers{pg::type::int8};
  pg::array details{pg::type::text};
  std::map<std::string_view, std::int64_t> numbered;
  for (const auto& [endpoint, one] : current) {
    endpoints.int8(endpoint);
    causes.bytes(to_string(one.cause));
    const auto [found, is_new] =
        numbered.emplace(one.detail, std::ssize(numbered) + 1);
    if (is_new)
      details.bytes(one.detail);
    numbers.int8(found->second);
  }
  pg::params sample;
  sample.id(impl_->node).add(endpoints).add(causes).add(numbers).add(details);
  impl_->link.run(statements::store_bottlenecks, sample);
}

std::vector<tenant_limit> health_store::tenant_limits() {
  const auto found = impl_->link.run(statements::tenant_limits, {});
  std::vector<tenant_limit> out;
  for (int row = 0; row < found.size(); ++row) {
    tenant_limit one;
    one.tenant = found.bytes(row, 0);
    if (!found.null(row, 1))
      one.max_in_flight = found.int4(row, 1);
    if (!found.null(row, 2))
      one.rate = found.float8(row, 2);
    out.push_back(std::move(one));
  }
  return out;
}

} // namespace postrider::store
