#include "actors/query/question_inbox.hpp"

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

void question_inbox::put(query_call_ptr call, std::size_t most) {
  std::unique_lock lock{mutex_};
  if (stores_.empty()) {
    lock.unlock();
    return call->fail(unanswered("database unavailable"));
  }
  const auto& of = call->of();
  if (!of.tenant.empty() && others_.waiting(of.tenant) >= most) {
    lock.unlock();
    return call->fail(unanswered("too many queued queries for this tenant"));
  }
  if (of.first)
    first_.push_back(std::move(call));
  else
    others_.put(of.tenant, call);
  if (idle_.empty())
    return;
  const auto whom = std::move(idle_.back());
  idle_.pop_back();
  lock.unlock();
  caf::anon_send(whom, atom::query_v);
}

void question_inbox::open(std::vector<query_store_actor> stores) {
  const std::lock_guard lock{mutex_};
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
    const auto any = [](const std::string&) { return std::size_t(-1); };
    while (auto next = others_.take(any))
      left.push_back(std::move(next->what));
    others_ = {};
  }
  for (const auto& call : left)
    call->fail(unanswered("database unavailable"));
}

query_call_ptr question_inbox::take(const query_store_actor& who) {
  const std::lock_guard lock{mutex_};
  if (!takes(who))
    return nullptr; // it has been replaced
  if (!first_.empty()) {
    auto out = std::move(first_.front());
    first_.pop_front();
    return out;
  }
  auto next = others_.take([this](const std::string& tenant) {
    return tenant.empty() ? stores_.size()
                          : std::max<std::size_t>(1, stores_.size() - 1);
  });
  if (next)
    return std::move(next->what);
  idle_.push_back(who);
  return nullptr;
}

void question_inbox::done(const query_store_actor& who,
                          const query_call& call) {
  const std::lock_guard lock{mutex_};
  if (takes(who) && !call.of().first)
    others_.done(call.of().tenant);
}

} // namespace postrider::actors
