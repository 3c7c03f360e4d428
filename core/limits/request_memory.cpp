#include "core/limits/request_memory.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace postrider {

void request_memory::reservation::resize(std::size_t size) {
  if (size <= uncounted)
    size = 0;
  if (size != size_)
    from_->change(tenant_, std::exchange(size_, size), size);
}

void request_memory::set_limit(std::size_t bytes) {
  const std::lock_guard lock{mutex_};
  limit_ = bytes;
}

request_memory::reservation_ptr
request_memory::reserve(std::string_view tenant, std::size_t size,
                        const tenant_limits::waiter& asks) {
  const std::uint64_t key = std::hash<std::string_view>{}(tenant);
  const std::lock_guard lock{mutex_};
  size = std::min(size, limit_ / 4);
  if (budget_.fits(key, size, limit_)) {
    auto made = std::make_shared<reservation>(shared_from_this(), key, size);
    budget_.add(key, size);
    return made;
  }
  auto& queue = waiting_[key];
  const auto place = std::ranges::find(
      queue, asks.who, [](const auto& each) { return each.asks.who; });
  if (place == queue.end())
    queue.push_back({asks, size});
  else
    *place = {asks, std::min(size, place->size)};
  return nullptr;
}

std::size_t request_memory::used() const {
  const std::lock_guard lock{mutex_};
  return budget_.used();
}

void request_memory::change(std::uint64_t tenant, std::size_t from,
                            std::size_t to) {
  std::vector<std::function<void()>> calls;
  {
    const std::lock_guard lock{mutex_};
    budget_.add(tenant, to);
    budget_.remove(tenant, from);
    for (auto each = waiting_.begin(); each != waiting_.end();) {
      auto& [whose, queue] = *each;
      if (budget_.fits(whose, queue.front().size, limit_)) {
        calls.push_back(std::move(queue.front().asks.wake));
        queue.pop_front();
      }
      each = queue.empty() ? waiting_.erase(each) : std::next(each);
    }
  }
  for (const auto& wake : calls)
    wake();
}

} // namespace postrider
