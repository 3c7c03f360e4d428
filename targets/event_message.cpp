#include "targets/event_message.hpp"

#include "core/template/render.hpp"
#include "targets/format.hpp"
#include "targets/http/wire.hpp"
#include "targets/inflated_event.hpp"

namespace postrider::targets {

namespace {

message formatted_message(const attempt_context& attempt,
                          const event_content& event,
                          const wire_options& options,
                          std::span<const header> templated) {
  const auto sign = [&](const event_content& sent) {
    return message{attempt_headers(attempt.to, sent, attempt.row, attempt.now,
                                   options, templated),
                   sent.payload};
  };
  if (is_raw(attempt.to))
    return sign(event);
  auto formatted = in_format(attempt.to, event);
  // The JSON around a gzip payload is not compressed.
  if (formatted.payload != event.payload)
    std::erase_if(formatted.headers, declares_gzip);
  return sign(formatted);
}

} // namespace

message event_message(const attempt_context& attempt,
                      const event_content& event, const wire_options& options) {
  const auto* from = attempt.to.compiled_template.get();
  if (!from)
    return formatted_message(attempt, event, options, {});
  const auto plain = inflated(event);
  const auto& readable = plain ? *plain : event;
  auto result =
      templates::render(*from, {attempt.to, readable, attempt.row, attempt.now,
                                producer_event_id(event)});
  if (!result.error.empty())
    return {{},
            nullptr,
            {},
            std::make_shared<const std::string>(std::move(result.error))};
  // An unchanged body stays compressed.
  const bool is_same = result.body == readable.payload;
  auto changed = is_same ? event : readable;
  if (!is_same)
    changed.payload = std::move(result.body);
  if (!from->content_type.empty())
    changed.content_type = from->content_type;
  return formatted_message(attempt, changed, options, result.headers);
}

} // namespace postrider::targets
