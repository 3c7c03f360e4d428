#include "core/failpoint.hpp"
#include "store/pg/endpoint_columns.hpp"
#include "store/pg/header_json.hpp"
#include "store/pg/health_rules.hpp"
#include "store/pg/member_json.hpp"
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
constexpr int certificate_column = 7;
constexpr int withdrawn_column = 8;
constexpr int kind_column = 9;
constexpr int sealed_column = 10;
constexpr int time_left_column = 11;
constexpr int health_column = 12;
constexpr int health_rules_column = 25;
constexpr int group_column = 26;
constexpr int members_column = 27;
constexpr int typed_extensions_column = 28;
constexpr int fields_column = 29;
constexpr int bulky_tenant_column = 16;

// Nothing for a row that can't be sent as it stands.
std::shared_ptr<event_content> read_event(const pg::rows& from, int row) {
  auto out = std::make_shared<event_content>();
  out->id = from.id(row, 0);
  out->type = from.bytes(row, 1);
  out->content_type = from.bytes(row, 2);
  if (!from.null(row, 3)) {
    auto headers =
        parse_whole_headers(from.bytes(row, 3), &out->unquoted_headers);
    if (!headers)
      return nullptr;
    out->headers = *std::move(headers);
  }
  out->traceparent = from.bytes(row, 4);
  out->erased = from.boolean(row, 6);
  out->key = from.bytes(row, 7);
  out->correlation_id = from.bytes(row, 8);
  out->producer = from.bytes(row, 9);
  out->schema_version = from.bytes(row, 10);
  out->ordering_key = from.bytes(row, 11);
  if (!from.null(row, 12))
    out->occurred_at.emplace(std::chrono::floor<std::chrono::milliseconds>(
        std::chrono::microseconds{from.micros(row, 12)}));
  if (from.boolean(row, 13))
    out->kind = event_kind::command;
  out->deliveries = from.int4(row, 14);
  out->last_delivery = from.int8(row, 15);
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

// Nor must an expression, which SQL can set to any text.
std::optional<status_set> statuses_of(std::string_view text, auto parse) {
  if (text.empty())
    return std::nullopt;
  const auto parsed = parse(text);
  const auto* set = std::get_if<status_set>(&parsed);
  return set ? std::optional{*set} : std::nullopt;
}

std::shared_ptr<endpoint> read_endpoint(const pg::rows& from, int row,
                                        const endpoint_values& values) {
  auto out = std::make_shared<endpoint>();
  static_cast<endpoint_settings&>(*out) = values;
  out->id = from.int8(row, 0);
  out->public_id = from.id(row, 1);
  out->tenant = from.bytes(row, 2);
  out->version = from.int8(row, 3);
  out->partition = static_cast<std::uint16_t>(from.int2(row, 4));
  out->deleted = from.boolean(row, 5);
  auto target = parse_destination(values.url);
  auto headers = parse_whole_headers(from.bytes(row, 6));
  if (auto* good = std::get_if<destination_url>(&target); good && headers) {
    out->kind = good->kind;
    out->target = good->servers.front();
    if (good->kind != target_kind::http)
      out->broker = std::make_shared<const broker_settings>(
          broker_settings{std::move(good->servers),
                          parse_members(values.target),
                          {},
                          values.ordering_key});
    if (good->kind == target_kind::rabbitmq && out->timeout.count() == 0)
      out->timeout = confirm_timeout;
  }
  out->order = values.ordering == "none"     ? ordering::none
               : values.ordering == "strict" ? ordering::strict
                                             : ordering::fifo;
  if (!from.null(row, group_column)) {
    out->group = from.int8(row, group_column);
    out->members = from.int8s(row, members_column);
  }
  // A batch would bypass the template. Only SQL can store both.
  if (out->kind == target_kind::http && values.request_template.empty())
    out->batch = parse_batch(values.batch);
  out->retry = policy_of(values.retry);
  if (headers)
    out->headers = *std::move(headers);
  out->retry_statuses =
      statuses_of(values.retry_statuses, parse_retry_statuses);
  out->success_statuses =
      statuses_of(values.success_statuses, parse_success_statuses);
  out->health = read_health(from, row, health_column);
  out->custom_health = parse_health_rules(from.bytes(row, health_rules_column));
  out->typed_extensions = from.boolean(row, typed_extensions_column);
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
    endpoint_values values;
    read_endpoint_columns(values, [&](int index) {
      return from.bytes(first, fields_column + index);
    });
    endpoint_secrets secrets{read_endpoint(from, row, values), box};
    for (; row < from.size() && from.int8(row, 0) == id; ++row)
      if (!from.null(row, sealed_column))
        secrets.add(from.bytes(row, kind_column),
                    from.bytes(row, sealed_column), read_time_left(from, row));
    secrets.use_template(values.request_template);
    secrets.trust(values.ca_certificate);
    secrets.finish(values.signature, from.bytes(first, certificate_column));
    out.push_back(secrets.of());
  }
  return out;
}

std::vector<settings_size> read_sizes(const pg::rows& from) {
  std::vector<settings_size> out;
  for (int row = 0; row < from.size(); ++row)
    out.push_back({from.int8(row, 0), std::string{from.bytes(row, 1)},
                   from.int8(row, 2),
                   static_cast<std::size_t>(from.int8(row, 3))});
  return out;
}

} // namespace

std::unordered_map<uuid, event_ptr>
reader::events(std::span<const uuid> ids, std::vector<bulky_event>* bulky) {
  std::unordered_map<uuid, event_ptr> out;
  if (ids.empty())
    return out;
  pg::array wanted{pg::type::uuid};
  for (const auto& id : ids)
    wanted.id(id);
  const auto [lowest, highest] = std::minmax_element(ids.begin(), ids.end());
  pg::params given;
  given.add(wanted).id(*lowest).id(*highest);
  const auto& query =
      bulky ? statements::events_unless_bulky : statements::events;
  const auto found = impl_->link.distributed()
                         ? impl_->workers.run(query, given)
                         : impl_->link.run(query, given);
  out.reserve(static_cast<std::size_t>(found.size()));
  for (int row = 0; row < found.size(); ++row) {
    if (bulky && !found.null(row, bulky_tenant_column))
      bulky->push_back({found.id(row, 0),
                        std::string{found.bytes(row, bulky_tenant_column)}});
    else if (auto event = read_event(found, row))
      out.emplace(event->id, std::move(event));
  }
  return out;
}

event_ptr reader::event_without_payload(const uuid& id) {
  const auto found =
      impl_->link.run(statements::event_without_payload, pg::params{}.id(id));
  auto out = found.size() == 0 ? nullptr : read_event(found, 0);
  if (out)
    out->payload.reset();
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

std::vector<settings_size> reader::sizes_since(std::int64_t version,
                                               int limit) {
  return read_sizes(impl_->link.run(statements::settings_sizes_since,
                                    pg::params{}.int8(version).int4(limit)));
}

std::vector<settings_size> reader::sizes_of(std::span<const std::int64_t> ids) {
  auto wanted = array_of(ids);
  return read_sizes(
      impl_->link.run(statements::settings_sizes, pg::params{}.add(wanted)));
}

std::int64_t reader::endpoint_version() {
  return impl_->link.run(statements::endpoint_version, {}).int8(0, 0);
}

} // namespace postrider::store
