#include "targets/event_message.hpp"

#include "core/template/render.hpp"
#include "targets/format.hpp"
#include "targets/http/wire.hpp"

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
  return is_raw(attempt.to) ? sign(event) : sign(in_format(attempt.to, event));
}

} // namespace

message event_message(const attempt_context& attempt,
                      const event_content& event, const wire_options& options) {
  const auto* from = attempt.to.compiled_template.get();
  if (!from)
    return formatted_message(attempt, event, options, {});
  auto result =
      templates::render(*from, {attempt.to, event, attempt.row, attempt.now,
                                producer_event_id(event)});
  if (!result.error.empty())
    return {{},
            nullptr,
            {},
            std::make_shared<const std::string>(std::move(result.error))};
  auto changed = event;
  changed.payload = std::move(result.body);
  if (!from->content_type.empty())
    changed.content_type = from->content_type;
  return formatted_message(attempt, changed, options, result.headers);
}

} // namespace postrider::targets
