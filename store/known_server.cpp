#include "store/known_server.hpp"

#include <fmt/core.h>

#include <map>

namespace postrider::store {

namespace {

std::string objection(const server_identity& seen,
                      const server_identity& found) {
  constexpr const char* remedy =
      "if it was restored on purpose, run `postrider history declare-restore`";
  if (!same_cluster(seen, found))
    return found.system.empty() || seen.system.empty()
               ? fmt::format("the database cluster changed, or a dump was "
                             "restored into it; {}",
                             remedy)
               : fmt::format(
                   "the database cluster changed (now {}, was {}); {}",
                   found.system, seen.system, remedy);
  if (found.timeline != 0 && found.timeline < seen.timeline)
    return fmt::format("the server is a stale primary: it is on timeline {}, "
                       "and a standby was promoted to timeline {}; {}",
                       found.timeline, seen.timeline, remedy);
  return {};
}

/// `pg_upgrade` keeps the OIDs of tables, which a dump does not. Before version
/// 15 it changes that of the database, which comes first in `objects`.
bool is_upgrade(const server_identity& seen, const server_identity& found) {
  const auto tables = [](const std::string& objects) {
    return objects.substr(objects.find('/') + 1);
  };
  const bool is_new_cluster = found.major_version > seen.major_version
                              || (!found.system.empty() && !seen.system.empty()
                                  && found.system != seen.system);
  return is_new_cluster && !seen.objects.empty()
         && tables(seen.objects) == tables(found.objects);
}

} // namespace

bool same_cluster(const server_identity& a, const server_identity& b) {
  if (!a.system.empty() && !b.system.empty())
    return a.system == b.system;
  return a.objects.empty() || b.objects.empty() || a.objects == b.objects;
}

std::shared_ptr<known_server> known_server::of(const std::string& url) {
  static std::mutex mutex;
  // Never destroyed, because threads may still connect during exit.
  static auto* all = new std::map<std::string, std::weak_ptr<known_server>>;
  const std::lock_guard lock{mutex};
  std::erase_if(*all, [](const auto& one) { return one.second.expired(); });
  auto& entry = (*all)[url];
  auto out = entry.lock();
  if (!out)
    entry = out = std::make_shared<known_server>();
  return out;
}

std::string known_server::judge(const server_identity& found,
                                std::int64_t restore_declared_at) {
  const std::lock_guard lock{mutex_};
  const bool is_declared = seen_ && restore_declared_at > seen_->clock;
  refusal_ = seen_ && !is_declared ? objection(*seen_, found) : "";
  was_upgraded_ = !refusal_.empty() && is_upgrade(*seen_, found);
  if (!refusal_.empty())
    return refusal_;
  // The schema is missing for a moment while a dump is restored.
  auto objects =
      seen_ && found.objects.empty() ? seen_->objects : found.objects;
  seen_ = found;
  seen_->objects = std::move(objects);
  return {};
}

bool known_server::overtaken(std::uint32_t timeline) const {
  const std::lock_guard lock{mutex_};
  return seen_ && timeline != 0 && timeline < seen_->timeline;
}

server_identity known_server::current() const {
  const std::lock_guard lock{mutex_};
  return seen_.value_or(server_identity{});
}

bool known_server::was_upgraded() const {
  const std::lock_guard lock{mutex_};
  return was_upgraded_;
}

std::string known_server::refusal() const {
  const std::lock_guard lock{mutex_};
  return refusal_;
}

} // namespace postrider::store
