#include "sources/webhook/rejection_log.hpp"

namespace postrider::webhook {

void rejection_log::add(const std::string& source, const std::string& tenant,
                        rejection why, std::string address,
                        std::string request_id) {
  const std::lock_guard lock{mutex_};
  if (pending_.size() == max_pending && !pending_.contains({source, why}))
    return;
  auto& row = pending_[{source, why}];
  row.source = source;
  row.tenant = tenant;
  row.reason = text_of(why).name;
  row.at = std::chrono::floor<std::chrono::milliseconds>(
      std::chrono::system_clock::now());
  row.address = std::move(address);
  row.request_id = std::move(request_id);
  ++row.count;
}

void rejection_log::add_accepted(const std::string& source) {
  const std::lock_guard lock{mutex_};
  if (accepted_.size() < max_accepted)
    accepted_.insert(source);
}

void rejection_log::flush_if_due() {
  using clock = std::chrono::steady_clock;
  {
    const std::lock_guard lock{mutex_};
    if ((pending_.empty() && accepted_.empty()) || clock::now() < due_at_)
      return;
    due_at_ = clock::time_point::max();
  }
  const auto self = shared_from_this();
  const auto finish = [self] {
    const std::lock_guard lock{self->mutex_};
    self->due_at_ = clock::now() + std::chrono::seconds{1};
  };
  query_(
      {},
      [self, finish](store::catalog& db) {
        self->flush(db);
        finish();
      },
      [finish](const store::error&) { finish(); });
}

void rejection_log::flush(store::catalog& db) {
  const std::lock_guard writing{write_mutex_};
  std::unique_lock lock{mutex_};
  const auto rejected = std::exchange(pending_, {});
  const std::vector accepted(accepted_.begin(), accepted_.end());
  accepted_.clear();
  lock.unlock();

  std::vector<store::webhook_rejection> rows;
  rows.reserve(rejected.size());
  for (const auto& entry : rejected)
    rows.push_back(entry.second);
  std::set<std::string> busy;
  if (!rows.empty())
    busy = store::record_webhook_rejections(db, rows);

  lock.lock();
  for (const auto& [key, row] : rejected) {
    if (!busy.contains(row.source))
      continue;
    if (const auto newer = pending_.find(key); newer != pending_.end())
      newer->second.count += row.count;
    else if (pending_.size() < max_pending)
      pending_.emplace(key, row);
  }
  lock.unlock();

  if (!accepted.empty())
    busy.merge(store::record_webhook_acceptances(db, accepted));
  for (const auto& source : accepted)
    if (busy.contains(source))
      add_accepted(source);
}

} // namespace postrider::webhook
