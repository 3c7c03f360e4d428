#include "api/auth/key_directory.hpp"

#include "core/crypto/signature.hpp"
#include "store/catalog/access/api_keys.hpp"

#include <cstring>

namespace postrider::api {

namespace {

std::uint64_t slot_of(std::string_view digest) {
  std::uint64_t out = 0;
  std::memcpy(&out, digest.data(), std::min(digest.size(), sizeof out));
  return out;
}

} // namespace

key_directory::answer key_directory::find(std::string_view digest,
                                          clock::time_point now) const {
  answer out;
  const auto read_at = read_at_.load();
  const auto all = now_.load();
  const auto [first, last] = all->keys.equal_range(slot_of(digest));
  for (auto one = first; one != last; ++one) {
    const auto& key = one->second;
    if (equal_in_constant_time(key.digest, digest)
        && (!key.until || now < *key.until))
      out.found = key.what;
  }
  if (read_at == clock::time_point::min()) {
    out.read_again = out.wait = true;
    return out;
  }
  const auto age = now - read_at;
  out.wait = out.found ? age >= most_age : age >= between_strangers;
  out.read_again = out.wait || age >= good_age;
  return out;
}

void key_directory::read(store::catalog& db) {
  const std::lock_guard lock{reader_};
  const auto began = clock::now();
  const auto before = now_.load();
  const auto history = db.history_generation();
  if (auto changed = store::known_keys(
          db, before->history == history ? before->generation : -1)) {
    auto fresh = std::make_shared<snapshot>();
    fresh->history = history;
    fresh->generation = changed->generation;
    for (auto& key : changed->keys) {
      std::optional<clock::time_point> until;
      if (key.left)
        until = began + *key.left;
      const auto slot = slot_of(key.digest);
      fresh->keys.emplace(
          slot, known{std::move(key.digest), std::move(key.what), until});
    }
    now_ = std::move(fresh);
  }
  read_at_ = began;
}

bool key_directory::begin_reading() {
  return !reading_.exchange(true);
}

void key_directory::done_reading() {
  reading_ = false;
}

void key_directory::forget() {
  read_at_ = clock::time_point::min();
}

} // namespace postrider::api
