#include "core/failpoint.hpp"
#include "store/pg/header_json.hpp"
#include "store/queue/health_rows.hpp"
#include "store/queue/reader.hpp"
#include "store/queue/reader_impl.hpp"
#include "store/queue/reader_statements.hpp"
#include "store/secrets/endpoint_secrets.hpp"

#include <algorithm>
#include <chrono>
#include <utility>
#include <variant>

namespace postrider::store {

namespace {

// Of endpoints whose secrets can't be opened.
constexpr std::chrono::seconds between_looks{2};
constexpr int sealed_column = 13;
constexpr int time_left_column = 14;
// Of limits and health, one after the other.
constexpr int rate_column = 15;
constexpr int kind_column = 18;
constexpr int signature_column = 19;
constexpr int health_column = 21;
constexpr int withdrawn_column = 33;

// Nothing for a row that can't be sent as it stands.
event_ptr read_event(const pg::rows& from, int row) {
  auto out = std::make_shared<event_content>();
  out->id = from.id(row, 0);
  out->type = from.bytes(row, 1);
  out->content_type = from.bytes(row, 2);
  if (!from.null(row, 3)) {
    auto headers = parse_whole_headers(from.bytes(row, 3));
    if (!headers)
      return nullptr;
    out->headers = *std::move(headers);
  }
  out->traceparent = from.bytes(row, 4);
  std::string payload{from.bytes(row, 5)};
  POSTRIDER_IF_FAILS("defect.reprinted", std::erase(payload, ' '));
  out->payload = std::make_shared<const std::string>(std::move(payload));
  return out;
}

// A policy that can't be read any more must not stop the deliveries.
retry_policy policy_of(std::string_view text) {
  if (auto policy = parse_retry_policy(text))
    return *std::move(policy);
  return *find_retry_policy("default");
}

/// 0 where the endpoint names none: the node's.
std::chrono::milliseconds read_timeout(const pg::rows& from, int row,
                                       int column) {
  return std::chrono::milliseconds{
      from.null(row, column) ? 0 : from.int4(row, column)};
}

void read_limits_of(endpoint& to, const pg::rows& from, int row) {
  if (!from.null(row, rate_column))
    to.rate = from.float8(row, rate_column);
  if (!from.null(row, rate_column + 1)) {
    auto set = parse_retry_statuses(from.bytes(row, rate_column + 1));
    if (auto* good = std::get_if<status_set>(&set))
      to.retry_statuses = *good;
  }
  to.health_policy = from.bytes(row, rate_column + 2);
}

std::shared_ptr<endpoint> read_endpoint(const pg::rows& from, int row) {
  auto out = std::make_shared<endpoint>();
  out->id = from.int8(row, 0);
  out->public_id = from.id(row, 1);
  out->tenant = from.bytes(row, 2);
  out->version = from.int8(row, 3);
  out->partition = static_cast<std::uint16_t>(from.int2(row, 4));
  out->deleted = from.boolean(row, 5);
  auto target = parse_url(from.bytes(row, 6));
  auto headers = parse_whole_headers(from.bytes(row, 9));
  if (auto* good = std::get_if<url>(&target); good && headers)
    out->target = std::move(*good);
  out->order = from.bytes(row, 7) == "none" ? ordering::none : ordering::fifo;
  out->retry = policy_of(from.bytes(row, 8));
  if (headers)
    out->headers = *std::move(headers);
  out->max_in_flight = from.int4(row, 10);
  out->connect_timeout = read_timeout(from, row, 11);
  out->timeout = read_timeout(from, row, 12);
  read_limits_of(*out, from, row);
  out->health = read_health(from, row, health_column);
  out->withdrawn = from.int8s(row, withdrawn_column);
  return out;
}

std::optional<std::chrono::milliseconds> read_time_left(const pg::rows& from,
                                                        int row) {
  if (from.null(row, time_left_column))
    return std::nullopt;
  return std::chrono::milliseconds{from.int8(row, time_left_column)};
}

/// The rows of an endpoint follow each other, one for each sealed row.
std::vector<endpoint_ptr> gather(const pg::rows& from, const secret_box* box) {
  std::vector<endpoint_ptr> out;
  for (int row = 0; row < from.size();) {
    const int first = row;
    const auto id = from.int8(row, 0);
    endpoint_secrets secrets{read_endpoint(from, row), box};
    for (; row < from.size() && from.int8(row, 0) == id; ++row)
      if (!from.null(row, sealed_column))
        secrets.add(from.bytes(row, kind_column),
                    from.bytes(row, sealed_column), read_time_left(from, row));
    secrets.finish(from.bytes(first, signature_column),
                   from.bytes(first, signature_column + 1));
    out.push_back(secrets.of());
  }
  return out;
}

} // namespace

std::unordered_map<uuid, event_ptr> reader::events(std::span<const uuid> ids) {
  std::unordered_map<uuid, event_ptr> out;
  if (ids.empty())
    return out;
  pg::array wanted{pg::type::uuid};
  for (const auto& id : ids)
    wanted.id(id);
  const auto [lowest, highest] = std::minmax_element(ids.begin(), ids.end());
  const auto found = impl_->link.run(
      statements::events, pg::params{}.add(wanted).id(*lowest).id(*highest));
  out.reserve(static_cast<std::size_t>(found.size()));
  for (int row = 0; row < found.size(); ++row) {
    if (auto event = read_event(found, row))
      out.emplace(event->id, std::move(event));
  }
  return out;
}

std::vector<endpoint_ptr> reader::impl::take(const pg::rows& found) {
  const auto box = keys ? keys->now() : nullptr;
  auto out = gather(found, box.get());
  for (const auto& one : out)
    if (one->locked && !one->deleted)
      locked.insert(one->id);
    else if (!locked.empty())
      locked.erase(one->id);
  return out;
}

std::vector<endpoint_ptr> reader::endpoints(std::span<const std::int64_t> ids) {
  auto wanted = array_of(ids);
  return impl_->take(
      impl_->link.run(statements::endpoints, pg::params{}.add(wanted)));
}

std::vector<endpoint_ptr> reader::unlocked() {
  std::vector<endpoint_ptr> out;
  const auto now = std::chrono::steady_clock::now();
  if (impl_->locked.empty() || now < impl_->look_at)
    return out;
  impl_->look_at = now + between_looks;
  const std::vector<std::int64_t> ids{impl_->locked.begin(),
                                      impl_->locked.end()};
  for (auto& one : endpoints(ids))
    if (!impl_->locked.contains(one->id))
      out.push_back(std::move(one));
  return out;
}

std::size_t reader::locked() const {
  return impl_->locked.size();
}

std::vector<endpoint_ptr> reader::endpoints_since(std::int64_t version,
                                                  int limit) {
  return impl_->take(impl_->link.run(statements::endpoints_since,
                                     pg::params{}.int8(version).int4(limit)));
}

std::int64_t reader::endpoint_version() {
  return impl_->link.run(statements::endpoint_version, {}).int8(0, 0);
}

} // namespace postrider::store
