#include "api/sources/webhook_directory.hpp"

#include "api/sources/webhook_body.hpp"
#include "sources/webhook/keys.hpp"

#include <algorithm>
#include <utility>

namespace postrider::api {

namespace {

std::shared_ptr<const webhook_directory::source>
usable_source(const store::webhook_source_change& row,
              webhook_directory::clock::time_point now) {
  auto out = std::make_shared<webhook_directory::source>();
  out->id = row.id;
  out->tenant = row.tenant;
  if (auto settings = parse_stored_settings(row.settings)) {
    out->settings = *std::move(settings);
    out->keys = webhook::keys_of(out->settings.from, row.secret);
    out->previous_keys =
        webhook::keys_of(out->settings.from, row.previous_secret);
    out->previous_until = now
                          + std::clamp<std::chrono::milliseconds>(
                              row.previous_left, {}, std::chrono::days{30});
  }
  return out;
}

} // namespace

std::shared_ptr<const webhook_directory::source>
webhook_directory::find(std::string_view id) const {
  const std::shared_lock lock{sources_mutex_};
  const auto found = sources_.find(id);
  return found == sources_.end() ? nullptr : found->second;
}

bool webhook_directory::is_current(clock::time_point time) const {
  return read_at_.load() >= std::max(time, changed_at_.load());
}

void webhook_directory::await(clock::time_point time,
                              std::function<void(bool)> done) {
  {
    const std::lock_guard lock{waiters_mutex_};
    waiters_.push_back({std::max(time, changed_at_.load()), std::move(done)});
  }
  refresh();
}

void webhook_directory::refresh() {
  if (reading_.exchange(true))
    return;
  const auto self = shared_from_this();
  query_(
      {.tenant = "", .first = true},
      [self](store::catalog& db) {
        const auto began = clock::now();
        const auto history = db.history_generation();
        if (std::exchange(self->history_, history) != history)
          self->version_ = 0;
        self->apply(store::read_webhook_sources(db, self->version_), began);
        self->finish_read(true);
      },
      [self](const store::error&) { self->finish_read(false); });
}

void webhook_directory::apply(const store::webhook_source_changes& changes,
                              clock::time_point began) {
  decltype(sources_) changed;
  bool is_decrypted = true;
  if (changes.is_complete)
    version_ = 0;
  for (const auto& row : changes.rows) {
    if (!row.is_deleted)
      changed.emplace(row.id, usable_source(row, began));
    // Reading such a row again notices when its master key is added.
    is_decrypted = is_decrypted && (row.is_deleted || !row.secret.empty());
    if (is_decrypted)
      version_ = row.version;
  }
  if (changes.is_complete || !changes.rows.empty()) {
    intake_limits::rates rates;
    const std::lock_guard lock{sources_mutex_};
    if (changes.is_complete)
      sources_.clear();
    for (const auto& row : changes.rows)
      sources_.erase(row.id);
    sources_.merge(changed);
    for (const auto& [id, one] : sources_)
      if (one->settings.rate > 0)
        rates.emplace(id, one->settings.rate);
    limits_.override(std::move(rates));
  }
  allows_gzip_ = changes.allows_gzip;
  read_at_ = began;
}

void webhook_directory::finish_read(bool succeeded) {
  std::vector<waiter> ready;
  bool needs_another = false;
  {
    const std::lock_guard lock{waiters_mutex_};
    const auto read_at = read_at_.load();
    for (auto& one : std::exchange(waiters_, {}))
      (succeeded && one.needs > read_at ? waiters_ : ready)
          .push_back(std::move(one));
    needs_another = !waiters_.empty();
    reading_ = false;
  }
  if (needs_another)
    refresh();
  for (const auto& one : ready)
    one.done(succeeded);
}

} // namespace postrider::api
