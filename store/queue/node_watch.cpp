#include "store/queue/node_watch.hpp"

#include "core/crypto/signature.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstring>
#include <utility>

namespace postrider::store {

void node_watch::note_session() {
  const auto before = std::exchange(session_, link_.serial());
  if (before != 0 && before != session_)
    others_.reconnected();
}

std::optional<std::int64_t> node_watch::lock(transaction& work) {
  note_session();
  if (!uses_locks_)
    return std::nullopt;
  // The server may not have noticed yet that the previous session is gone.
  if (locked_on_ != session_) {
    std::memcpy(&key_, random_bytes(sizeof key_).data(), sizeof key_);
    file_.emplace(key_);
    work.exec_params("select pg_advisory_lock($1::int8)", key_);
    locked_on_ = session_;
  }
  file_->touch();
  return key_;
}

void node_watch::note_heartbeat(const heartbeat& got) {
  heartbeat_on_ = link_.serial();
  has_everything_ = std::ssize(got.held) == got.partitions
                    && std::ranges::none_of(got.held, [](const lease& one) {
                         return one.handed_over || !one.reserved.empty();
                       });
  is_alone_ = is_alone_ && has_everything_;
}

node_changes node_watch::look() {
  // Only another node or a drain concerns a node that has everything, and this
  // shows those at a fraction of the cost of `watch_nodes`.
  constexpr const char* alone_sql = R"(
select count(*) = 1 and not bool_or(drain) from postrider.node)";
  node_changes out;
  const bool was_alone = std::exchange(is_alone_, false);
  if (has_everything_) {
    out.alone = is_alone_ = link_.poll(alone_sql)[0][0].as<bool>();
    // Not asked again before the next heartbeat.
    has_everything_ = is_alone_;
  }
  const auto asked = std::chrono::steady_clock::now();
  pqxx::result rows;
  if (!is_alone_)
    rows = link_.execute(
        fmt::format("select * from postrider.watch_nodes('{}')", node_));
  note_session();
  out.same_session = session_ == heartbeat_on_;
  if (is_alone_)
    return out;
  const std::string digest = rows[0]["digest"].c_str();
  out.changed = std::exchange(digest_, digest) != digest || was_alone;
  if (uses_locks_)
    out.revoked = revoke_lost(rows, asked);
  return out;
}

std::vector<node_changes::revocation>
node_watch::revoke_lost(const pqxx::result& rows,
                        lock_watch::time_point asked) {
  std::vector<lock_watch::sighting> all;
  for (const auto& row : rows)
    if (!row["node"].is_null())
      all.push_back({row["lock_key"].as<std::int64_t>(),
                     row["is_locked"].as<bool>(),
                     row["same_server"].as<bool>()});
  const auto overdue =
      others_.overdue(all, asked, std::chrono::steady_clock::now());
  std::vector<node_changes::revocation> revoked;
  for (const auto& row : rows) {
    if (row["is_locked"].as<bool>(true))
      continue;
    const auto key = row["lock_key"].as<std::int64_t>();
    const bool is_dead = lock_file::is_abandoned(key);
    const bool is_overdue =
        row["is_leased"].as<bool>() && std::ranges::count(overdue, key) > 0;
    if (!is_dead && !is_overdue)
      continue;
    const auto sql =
        fmt::format("select postrider.revoke_node_lease('{}', '{}', {})",
                    row["node"].c_str(), key, is_dead);
    if (link_.execute(sql)[0][0].as<bool>())
      revoked.push_back({row["name"].c_str(), is_dead});
  }
  return revoked;
}

} // namespace postrider::store
