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

std::string known_server::refusal() const {
  const std::lock_guard lock{mutex_};
  return refusal_;
}

} // namespace postrider::store
