#include "net/client/tls/tls_session_cache.hpp"

#include <utility>

namespace postrider::net::client {

void tls_session_cache::put(const std::string& key, tls_session session,
                            time_point now) {
  if (session.expires <= now)
    return;
  const std::lock_guard lock{mutex_};
  auto& found = touch_or_add(key);
  if (now < found.suspended_until)
    return;
  if (std::exchange(found.last_was_taken, false) || !session.single_use)
    found.sessions.clear();
  session.serial = ++serial_;
  found.sessions.push_back(std::move(session));
  enforce_limits(found);
}

std::optional<tls_session> tls_session_cache::take(const std::string& key,
                                                   time_point now) {
  const std::lock_guard lock{mutex_};
  auto* found = touch(key);
  if (!found)
    return std::nullopt;
  auto& sessions = found->sessions;
  std::erase_if(sessions,
                [now](const tls_session& one) { return one.expires <= now; });
  std::optional<tls_session> result;
  if (sessions.size() == 1) {
    result = sessions.back();
    found->last_was_taken = true;
  } else if (!sessions.empty()) {
    result = std::move(sessions.back());
    sessions.pop_back();
  }
  enforce_limits(*found);
  return result;
}

void tls_session_cache::reject(const std::string& key, std::uint64_t serial) {
  const std::lock_guard lock{mutex_};
  if (auto* found = touch(key)) {
    std::erase_if(found->sessions, [serial](const tls_session& one) {
      return one.serial <= serial;
    });
    enforce_limits(*found);
  }
}

void tls_session_cache::suspend(const std::string& key, time_point until) {
  const std::lock_guard lock{mutex_};
  auto& found = touch_or_add(key);
  found.sessions.clear();
  found.suspended_until = until;
  enforce_limits(found);
}

std::size_t tls_session_cache::bytes() const {
  const std::lock_guard lock{mutex_};
  return bytes_;
}

tls_session_cache::entry* tls_session_cache::touch(const std::string& key) {
  const auto found = index_.find(key);
  if (found == index_.end())
    return nullptr;
  entries_.splice(entries_.begin(), entries_, found->second);
  return &entries_.front();
}

tls_session_cache::entry&
tls_session_cache::touch_or_add(const std::string& key) {
  if (auto* found = touch(key))
    return *found;
  entries_.push_front({key});
  index_.emplace(entries_.front().key, entries_.begin());
  return entries_.front();
}

void tls_session_cache::enforce_limits(entry& changed) {
  auto& sessions = changed.sessions;
  const auto size_of = [](const tls_session& one) {
    return sizeof one + one.bytes.size();
  };
  auto size = sizeof changed + changed.key.size();
  for (const auto& one : sessions)
    size += size_of(one);
  while (!sessions.empty()
         && (sessions.size() > limits_.sessions_per_key
             || size > limits_.bytes_per_key)) {
    size -= size_of(sessions.front());
    sessions.erase(sessions.begin());
  }
  bytes_ = bytes_ - std::exchange(changed.bytes, size) + size;
  while (entries_.size() > limits_.keys || bytes_ > limits_.bytes) {
    bytes_ -= entries_.back().bytes;
    index_.erase(entries_.back().key);
    entries_.pop_back();
  }
}

} // namespace postrider::net::client
