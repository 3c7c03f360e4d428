#include "actors/query/question_inbox.hpp"

#include "store/catalog/query_queue_full.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <utility>

namespace postrider::actors {

namespace {

store::error unanswered(const char* why) {
  return {store::error::kind::transient, why};
}

} // namespace

bool question_inbox::takes(const query_store_actor& who) const {
  return std::find(stores_.begin(), stores_.end(), who) != stores_.end();
}

void question_inbox::wake_one(std::unique_lock<std::mutex> lock) {
  if (idle_.empty())
    return;
  const auto whom = std::move(idle_.back());
  idle_.pop_back();
  lock.unlock();
  caf::anon_send(whom, atom::query_v);
}

bool question_inbox::put(query_call_ptr call, std::size_t most) {
  std::unique_lock lock{mutex_};
  if (stores_.empty()) {
    lock.unlock();
    call->fail(unanswered("database unavailable"));
    return false;
  }
  const auto& of = call->of();
  if (!of.tenant.empty() && others_->waiting(of.tenant) >= most) {
    lock.unlock();
    call->fail(store::query_queue_full{
        "too many requests of this tenant are waiting for the database; send "
        "fewer at once"});
    return true;
  }
  const bool is_slowed =
      !of.tenant.empty() && others_->holds_back(of, call->since());
  if (of.first)
    first_.push_back(std::move(call));
  else
    others_->put(of, call);
  wake_one(std::move(lock));
  return is_slowed;
}

void question_inbox::open(std::vector<query_store_actor> stores,
                          std::size_t connections) {
  close();
  const std::lock_guard lock{mutex_};
  others_.emplace(connections);
  stores_ = std::move(stores);
  idle_ = stores_;
}

void question_inbox::close() {
  std::deque<query_call_ptr> left;
  {
    const std::lock_guard lock{mutex_};
    stores_.clear();
    idle_.clear();
    left.swap(first_);
    while (auto next = others_ ? others_->drop() : std::nullopt)
      left.push_back(*std::move(next));
    others_.reset();
  }
  for (const auto& call : left)
    call->fail(unanswered("database unavailable"));
}

std::optional<question_inbox::query>
question_inbox::take(const query_store_actor& who) {
  std::unique_lock lock{mutex_};
  if (!takes(who))
    return std::nullopt; // it has been replaced
  std::optional<query> next;
  if (first_.empty()) {
    next = others_->take(std::chrono::steady_clock::now());
  } else {
    next = query{first_.front()->of(), first_.front()};
    first_.pop_front();
  }
  if (!next)
    idle_.push_back(who);
  else if (!others_->empty())
    wake_one(std::move(lock)); // one query's end can let two start
  return next;
}

void question_inbox::done(const query_store_actor& who, const query& taken,
                          std::chrono::nanoseconds used) {
  const std::lock_guard lock{mutex_};
  if (takes(who) && !taken.of.first)
    others_->done(taken, used, std::chrono::steady_clock::now());
}

} // namespace postrider::actors
