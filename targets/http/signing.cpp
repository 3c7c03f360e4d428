#include "targets/http/signing.hpp"

#include "core/endpoint_extras.hpp"

#include <algorithm>

namespace postrider {

namespace {

template <class Keys>
bool any_live(const Keys& keys, std::chrono::sys_seconds now) {
  return std::any_of(keys.begin(), keys.end(),
                     [now](const auto& key) { return key.live(now); });
}

std::string standard_signatures(const endpoint& to, std::string_view id,
                                const message_to_sign& message) {
  const auto& scheme = to.extras->scheme;
  std::string out;
  if (scheme.v1 || !scheme.v1a)
    out = sign_all(to.keys, id, message.now, message.body);
  if (scheme.v1a)
    for (const auto& key : to.extras->asymmetric)
      if (key.live(message.now))
        out.append(out.empty() ? "" : " ")
            .append(key.sign(id, message.now, message.body));
  return out;
}

} // namespace

bool may_sign(const endpoint& to, std::chrono::sys_seconds now) {
  if (to.extras && to.extras->scheme.v1a
      && !any_live(to.extras->asymmetric, now))
    return false;
  return to.keys.empty() || any_live(to.keys, now);
}

void add_signatures(header_lines& out, const endpoint& to,
                    const message_to_sign& message) {
  const auto& [id, event_id, now, body] = message;
  if (!to.extras) {
    if (!to.keys.empty())
      out.add("webhook-signature", sign_all(to.keys, id, now, body));
    return;
  }
  const auto& scheme = to.extras->scheme;
  if (scheme.v1 || scheme.v1a)
    if (const auto value = standard_signatures(to, id, message); !value.empty())
      out.add("webhook-signature", value);
  if (scheme.svix) {
    out.add("svix-signature", standard_signatures(to, event_id, message));
    out.add("svix-id", event_id);
    out.add("svix-", "timestamp", now.time_since_epoch().count());
  }
  if (scheme.other)
    out.add(scheme.other->name,
            scheme.other->sign(to.extras->spelled, now, body));
}

} // namespace postrider
