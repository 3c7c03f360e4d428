#include "core/limits/intake_limits.hpp"

#include <algorithm>

namespace postrider {

namespace {

using std::chrono::nanoseconds;
using std::chrono::seconds;

constexpr nanoseconds window = seconds{1};

// Rounded down, so that a whole second's events fit into a second.
nanoseconds span_of_one(double rate) {
  return nanoseconds{static_cast<std::int64_t>(1e9 / rate)};
}

} // namespace

void intake_limits::change(const std::function<void(settings&)>& how) {
  const std::lock_guard lock{mutex_};
  auto next = std::make_shared<settings>(*settings_);
  how(*next);
  limited_ = next->all > 0 || !next->some.empty();
  settings_ = std::move(next);
}

void intake_limits::configure(double rate) {
  change([=](settings& to) { to.all = rate; });
}

void intake_limits::override(rates some) {
  change([&](settings& to) { to.some = std::move(some); });
}

void intake_limits::forget(const std::string& tenant) {
  change([&](settings& to) { to.some.erase(tenant); });
  auto& at = shards_[text_hash{}(tenant) % shards_.size()];
  const std::lock_guard lock{at.mutex};
  at.all.erase(tenant);
}

double intake_limits::rate_of(std::string_view tenant) const {
  std::shared_ptr<const settings> now;
  {
    const std::lock_guard lock{mutex_};
    now = settings_;
  }
  const auto own = now->some.find(std::string{tenant});
  return own == now->some.end() ? now->all : own->second;
}

intake_limits::answer intake_limits::take(std::string_view tenant,
                                          time_point now) {
  if (!limited_)
    return {};
  answer out;
  out.rate = rate_of(tenant);
  if (out.rate <= 0)
    return {};
  const auto each = span_of_one(out.rate);
  const auto capacity = std::max(window, each);
  auto& at = shards_[text_hash{}(tenant) % shards_.size()];
  const std::lock_guard lock{at.mutex};
  if (at.all.size() >= at.sweep_at) {
    std::erase_if(at.all, [=](const auto& one) { return one.second <= now; });
    at.sweep_at = std::max<std::size_t>(64, 2 * at.all.size());
  }
  auto known = at.all.find(tenant);
  if (known == at.all.end())
    known = at.all.emplace(std::string{tenant}, now).first;
  auto& full_at = known->second;
  // A lower rate than before must not leave a debt that takes ages.
  full_at = std::clamp(full_at, now, now + capacity);
  out.granted = full_at - now + each <= capacity;
  if (out.granted)
    full_at += each;
  const auto missing = full_at - now;
  out.left = static_cast<int>((capacity - missing) / each);
  out.full_in = std::chrono::ceil<seconds>(missing);
  out.next_in = std::chrono::ceil<seconds>(
      std::max(missing + each - capacity, nanoseconds{0}));
  return out;
}

std::size_t intake_limits::known() const {
  std::size_t count = 0;
  for (const auto& one : shards_) {
    const std::lock_guard lock{one.mutex};
    count += one.all.size();
  }
  return count;
}

} // namespace postrider
