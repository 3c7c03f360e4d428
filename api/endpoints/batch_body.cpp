#include "api/endpoints/batch_body.hpp"

#include "config/size.hpp"
#include "core/destination.hpp"

namespace postrider::api {

namespace {

/// `max_bytes` if it is a size with a unit, such as "64KiB".
std::optional<int> read_size_text(object_reader& body) {
  const auto* value = body.present("max_bytes");
  const auto size = value && value->kind == json_kind::string
                        ? config::parse_size(unescape(*value).value_or(""))
                        : std::nullopt;
  if (!size)
    return std::nullopt;
  if (*size >= batch_limits::min_bytes_limit
      && *size <= batch_limits::max_bytes_limit)
    return static_cast<int>(*size);
  body.fail("max_bytes", "out_of_range", "must be from 1KiB to 16MiB");
  return batch_limits::min_bytes_limit;
}

} // namespace

std::string read_batch_limits(const json_value& value, batch_limits limits,
                              faults& found) {
  if (value.kind != json_kind::object) {
    found.add("/batch", "wrong_type",
              R"(must be an object, such as {"max_events": 100})");
    return {};
  }
  const std::vector<std::string> names{"max_events", "max_bytes",
                                       "max_wait_ms"};
  object_reader body{value, names, found, "/batch"};
  const batch_limits defaults;
  const auto read = [&](std::string_view name, int min, int max, int current,
                        int initial) {
    return body.whole(name, min, max)
        .value_or(body.is_null(name) ? initial : current);
  };
  limits.max_events = read("max_events", 1, batch_limits::max_events_limit,
                           limits.max_events, defaults.max_events);
  const auto size = read_size_text(body);
  limits.max_bytes = size ? *size
                          : read("max_bytes", batch_limits::min_bytes_limit,
                                 batch_limits::max_bytes_limit,
                                 limits.max_bytes, defaults.max_bytes);
  limits.max_wait = std::chrono::milliseconds{
      read("max_wait_ms", 0, batch_limits::max_wait_ms_limit,
           static_cast<int>(limits.max_wait.count()),
           static_cast<int>(defaults.max_wait.count()))};
  return format_batch(limits);
}

void check_batching(const std::string& batch, const std::string& url,
                    const std::string& format, faults& found) {
  if (batch.empty())
    return;
  if (kind_of_url(url) != target_kind::http)
    found.add("/batch", "bad_batch",
              "is for HTTP endpoints; this URL is a broker's");
  else if (format == "cloudevents-binary")
    found.add("/batch", "bad_batch",
              "cannot be used with the format cloudevents-binary; use "
              "cloudevents");
}

} // namespace postrider::api
