#include "store/ingest/ingest_parameters.hpp"

#include "store/pg/header_json.hpp"

#include <algorithm>
#include <utility>

namespace postrider::store {

using pg::array;
using pg::type;

namespace {

std::int64_t micros_of(std::chrono::sys_time<std::chrono::milliseconds> at) {
  return std::chrono::microseconds{at.time_since_epoch()}.count();
}

// A column of the batch; an empty string is a null.
template <class Field>
array texts(std::span<const new_event> batch, Field field,
            type element = type::text) {
  std::size_t bytes = 0;
  for (const auto& each : batch)
    bytes += (each.*field).size();
  array out{element};
  out.reserve(batch.size(), bytes);
  for (const auto& each : batch) {
    const std::string& value = each.*field;
    value.empty() ? out.null() : out.bytes(value);
  }
  return out;
}

// Null instead of an array if no event has the field.
template <class Field>
void add_rare(pg::params& to, std::span<const new_event> batch,
              Field new_event::*field, auto column) {
  if (std::ranges::all_of(
          batch, [&](const auto& each) { return each.*field == Field{}; }))
    to.null();
  else
    to.add(column(field));
}

// An empty one is a payload like others.
array payloads_of(std::span<const new_event> batch) {
  std::size_t bytes = 0;
  for (const auto& each : batch)
    bytes += each.payload.size();
  array out{type::bytea};
  out.reserve(batch.size(), bytes);
  for (const auto& each : batch)
    out.bytes(each.payload);
  return out;
}

} // namespace

pg::params ingest_parameters(std::span<const new_event> batch, bool tell) {
  array kinds{type::text};
  array headers{type::jsonb};
  array occurred{type::timestamptz};
  for (const auto& each : batch) {
    kinds.bytes(each.kind == event_kind::command ? "command" : "event");
    each.headers.empty()
        ? headers.null()
        : headers.json(format_headers(each.headers, each.unquoted_headers));
    each.occurred_at ? occurred.micros(micros_of(*each.occurred_at))
                     : occurred.null();
  }
  const auto column = [&](auto field, type element = type::text) {
    return texts(batch, field, element);
  };
  pg::params out;
  out.add(column(&new_event::tenant)).add(column(&new_event::type));
  out.add(std::move(kinds)).add(payloads_of(batch));
  out.add(column(&new_event::key));
  out.add(column(&new_event::fingerprint, type::bytea));
  add_rare(out, batch, &new_event::content_type, column);
  out.add(std::move(headers));
  for (const auto field : {&new_event::ordering_key, &new_event::correlation_id,
                           &new_event::producer, &new_event::schema_version,
                           &new_event::traceparent})
    add_rare(out, batch, field, column);
  out.add(std::move(occurred));
  add_rare(out.boolean(tell), batch, &new_event::original_type, column);
  return out;
}

void add_delivery_options(pg::params& to, std::span<const new_event> batch) {
  for (const auto time : {&new_event::deliver_at, &new_event::expires_at})
    add_rare(to, batch, time, [&](auto field) {
      array times{type::timestamptz};
      for (const auto& each : batch)
        each.*field ? times.micros(micros_of(*(each.*field))) : times.null();
      return times;
    });
  add_rare(to, batch, &new_event::endpoint_ids,
           [&](auto field) { return texts(batch, field); });
  add_rare(to, batch, &new_event::immediate, [&](auto field) {
    array flags{type::boolean};
    for (const auto& each : batch)
      flags.boolean(each.*field);
    return flags;
  });
  add_rare(to, batch, &new_event::payload_lifetime, [&](auto field) {
    array seconds{type::int4};
    for (const auto& each : batch)
      each.*field
          ? seconds.int4(static_cast<std::int32_t>((each.*field)->count()))
          : seconds.null();
    return seconds;
  });
}

} // namespace postrider::store
