#pragma once

#include <cstddef>
#include <deque>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>

namespace postrider {

/// Callers that wait for the same few servants: one of each is served in turn,
/// however many one of them sends, and none has more servants than it may.
template <class Item>
class turns {
public:
  struct turn {
    std::string caller;
    Item what;
  };

  void put(const std::string& caller, Item what) {
    auto& of = callers_[caller];
    if (of.waiting.empty())
      order_.push_back(caller);
    of.waiting.push_back(std::move(what));
  }

  /// The next one; nothing when all who wait have as many servants as
  /// `most(caller)` allows. To be followed by `done`.
  template <class Most>
  std::optional<turn> take(const Most& most) {
    for (std::size_t looked = 0; looked < order_.size(); ++looked) {
      auto caller = std::move(order_.front());
      order_.pop_front();
      auto& of = callers_.at(caller);
      if (of.served >= most(caller)) {
        order_.push_back(std::move(caller));
        continue;
      }
      turn out{caller, std::move(of.waiting.front())};
      of.waiting.pop_front();
      ++of.served;
      if (!of.waiting.empty())
        order_.push_back(std::move(caller));
      return out;
    }
    return std::nullopt;
  }

  void done(const std::string& caller) {
    const auto of = callers_.find(caller);
    if (of == callers_.end())
      return;
    --of->second.served;
    if (of->second.served == 0 && of->second.waiting.empty())
      callers_.erase(of);
  }

  std::size_t waiting(const std::string& caller) const {
    const auto of = callers_.find(caller);
    return of == callers_.end() ? 0 : of->second.waiting.size();
  }

private:
  struct state {
    std::deque<Item> waiting;
    std::size_t served = 0;
  };

  std::unordered_map<std::string, state> callers_;
  std::deque<std::string> order_; ///< of those who wait
};

} // namespace postrider
