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
  if (scheme.v1)
    out = sign_all(to.keys, id, message.now, message.body);
  if (scheme.v1a)
    for (const auto& key : to.extras->asymmetric)
      if (key.live(message.now))
        out.append(out.empty() ? "" : " ")
            .append(key.sign(id, message.now, message.body));
  return out;
}

/// As the receiver rebuilds it from the request.
std::string url_to_sign(const url& target) {
  return (target.tls ? "https://" : "http://") + target.authority()
         + target.target;
}

void add_described(header_lines& out, const endpoint& to,
                   const header_signature& how,
                   const message_to_sign& message) {
  using field = signature_field;
  const auto time = how.time_text(message.now);
  signature_values values;
  values[field::body] = message.body;
  values[field::delivery_id] = message.delivery_id;
  values[field::event_id] = message.event_id;
  values[how.time_field] = time;
  std::string address;
  if (to.target && !to.broker) {
    if (how.content.has(field::url))
      address = url_to_sign(*to.target);
    values[field::url] = address;
    values[field::path] = to.target->target;
    values[field::method] = to.method;
  }
  out.add(how.name, how.preset == svix_preset && to.extras->scheme.v1a
                        ? standard_signatures(to, message.event_id, message)
                        : how.sign(to.keys, message.now, values));
  const auto add_once = [&out](std::string_view name, std::string_view value) {
    if (!name.empty() && out.find(name).empty())
      out.add(name, value);
  };
  add_once(how.id_header, values[how.id_field]);
  add_once(how.timestamp_header, time);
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
  for (const auto& how : scheme.headers)
    add_described(out, to, how, message);
}

} // namespace postrider
