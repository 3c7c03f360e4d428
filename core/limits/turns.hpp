#pragma once

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstddef>
#include <deque>
#include <limits>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace postrider {

/// A queue in front of a few workers. The caller that has recently used the
/// least of their time goes next, and equal ones go round-robin. Each caller's
/// items keep their order. Not thread-safe.
template <class Item>
class turns {
public:
  using clock = std::chrono::steady_clock;

  /// Time that a caller has used counts half after this long.
  static constexpr std::chrono::duration<double> half_life{2};

  struct turn {
    std::string caller;
    Item what;
  };

  turns() = default;
  turns(const turns&) = delete;
  turns& operator=(const turns&) = delete;

  void put(const std::string& caller, Item what) {
    auto& entry = *callers_.try_emplace(caller).first;
    if (entry.second.waiting.empty())
      order_.push_back(&entry);
    entry.second.waiting.push_back(std::move(what));
  }

  /// The next item for which `may_start(item, running)` holds, where `running`
  /// counts its caller's items that are taken and not yet `done`.
  template <class MayStart>
  std::optional<turn> take(const MayStart& may_start) {
    auto best = order_.end();
    for (auto at = order_.begin(); at != order_.end(); ++at) {
      const auto& of = (*at)->second;
      if ((best == order_.end() || of.rank < (*best)->second.rank)
          && may_start(of.waiting.front(), of.running))
        best = at;
    }
    if (best == order_.end())
      return std::nullopt;
    auto& [caller, of] = **best;
    turn out{caller, std::move(of.waiting.front())};
    of.waiting.pop_front();
    ++of.running;
    std::rotate(best, best + 1, order_.end());
    if (of.waiting.empty())
      order_.pop_back();
    return out;
  }

  void done(const std::string& caller, clock::duration used,
            clock::time_point now) {
    const auto found = callers_.find(caller);
    if (found == callers_.end())
      return;
    auto& of = found->second;
    --of.running;
    const double age = now.time_since_epoch() / half_life;
    of.rank = age + std::log2(std::exp2(of.rank - age) + used / half_life);
    if (callers_.size() >= prune_at_)
      prune(age);
  }

  bool empty() const { return order_.empty(); }

  std::size_t waiting(const std::string& caller) const {
    const auto of = callers_.find(caller);
    return of == callers_.end() ? 0 : of->second.waiting.size();
  }

private:
  struct state {
    std::deque<Item> waiting;
    std::size_t running = 0;
    /// The base-2 logarithm of the decayed use, plus the clock's half-lives. So
    /// it is constant between two uses, and all ranks can be compared.
    double rank = -std::numeric_limits<double>::infinity();
  };
  using callers = std::unordered_map<std::string, state>;

  /// Forgets the idle callers whose use has decayed to about a millisecond.
  void prune(double age) {
    std::erase_if(callers_, [age](const auto& entry) {
      const auto& of = entry.second;
      return of.running == 0 && of.waiting.empty() && of.rank < age - 11;
    });
    prune_at_ = 2 * callers_.size() + 64;
  }

  callers callers_;
  std::vector<typename callers::value_type*> order_; ///< those that wait
  std::size_t prune_at_ = 64;
};

} // namespace postrider
