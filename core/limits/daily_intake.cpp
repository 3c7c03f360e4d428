#include "core/limits/daily_intake.hpp"

#include <utility>

namespace postrider {

void daily_intake::configure(std::int64_t bytes) {
  const std::lock_guard lock{mutex_};
  limit_ = bytes;
  limited_ = limit_ > 0 || !own_limits_.empty();
}

void daily_intake::override(counts some) {
  const std::lock_guard lock{mutex_};
  own_limits_ = std::move(some);
  limited_ = limit_ > 0 || !own_limits_.empty();
}

void daily_intake::forget(const std::string& tenant) {
  const std::lock_guard lock{mutex_};
  own_limits_.erase(tenant);
  today_.erase(tenant);
}

void daily_intake::correct(const counts& sums) {
  const std::lock_guard lock{mutex_};
  for (const auto& [tenant, bytes] : sums)
    if (const auto known = today_.find(tenant); known != today_.end())
      known->second.all = bytes;
}

std::int64_t daily_intake::limit_of(const std::string& tenant) const {
  const auto own = own_limits_.find(tenant);
  return own == own_limits_.end() ? limit_ : own->second;
}

/// Who has sent nothing is not remembered.
void daily_intake::add(const std::string& tenant, std::int64_t bytes) {
  auto& of = today_[tenant];
  of.fresh += bytes;
  // `end_exchange` needs the entry, to correct a report that was too high.
  if (of.all == 0 && of.fresh == 0 && !exchanging_)
    today_.erase(tenant);
}

/// The database can report the next day before `take` has seen this one end.
void daily_intake::note_day_end(time_point end) {
  if (day_ends_ && end - *day_ends_ > std::chrono::hours{12})
    for (auto& entry : today_)
      entry.second.all = 0;
  day_ends_ = end;
}

daily_intake::answer daily_intake::take(const std::string& tenant,
                                        std::int64_t bytes, time_point now) {
  if (!limited_)
    return {};
  const std::lock_guard lock{mutex_};
  const auto limit = limit_of(tenant);
  if (limit <= 0)
    return {};
  if (day_ends_ && now >= *day_ends_) {
    today_.clear();
    ++day_;
    day_ends_.reset();
  }
  const auto known = today_.find(tenant);
  const auto used =
      known == today_.end() ? 0 : known->second.all + known->second.fresh;
  if (bytes > limit - used) {
    const auto wait = day_ends_ ? *day_ends_ - now : between_exchanges;
    return {false, false, std::chrono::ceil<std::chrono::seconds>(wait)};
  }
  add(tenant, bytes);
  return {true, true, {}};
}

void daily_intake::give_back(const std::string& tenant, std::int64_t bytes) {
  const std::lock_guard lock{mutex_};
  // After midnight it is of no account any more.
  if (today_.contains(tenant))
    add(tenant, -bytes);
}

std::optional<daily_intake::report>
daily_intake::begin_exchange(time_point now) {
  const std::lock_guard lock{mutex_};
  if (exchanging_ || now < next_exchange_)
    return std::nullopt;
  std::erase_if(today_, [](const auto& entry) {
    return entry.second.all == 0 && entry.second.fresh == 0;
  });
  report out{{}, day_};
  for (const auto& [tenant, of] : today_)
    if (of.fresh != 0)
      out.fresh.emplace(tenant, of.fresh);
  if (out.fresh.empty())
    return std::nullopt;
  exchanging_ = true;
  next_exchange_ = now + between_exchanges;
  return out;
}

void daily_intake::end_exchange(const report& told, const totals& heard,
                                time_point now) {
  const std::lock_guard lock{mutex_};
  exchanging_ = false;
  if (told.day != day_)
    return;
  note_day_end(now + heard.left);
  for (const auto& [tenant, bytes] : told.fresh) {
    const auto known = today_.find(tenant);
    if (known == today_.end())
      continue;
    const auto total = heard.bytes.find(tenant);
    if (total == heard.bytes.end()) {
      today_.erase(known);
      continue;
    }
    known->second = {total->second, known->second.fresh - bytes};
  }
}

void daily_intake::load(const totals& stored, time_point now) {
  const std::lock_guard lock{mutex_};
  note_day_end(now + stored.left);
  for (const auto& [tenant, sum] : stored.bytes) {
    auto& of = today_[tenant];
    // The sum may or may not include a report that is under way.
    if (!exchanging_ || of.fresh == 0)
      of.all = sum;
    add(tenant, 0);
  }
}

void daily_intake::miss_exchange() {
  const std::lock_guard lock{mutex_};
  exchanging_ = false;
}

} // namespace postrider
