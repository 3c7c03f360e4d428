#include "store/queue/publisher_watch.hpp"

#include <utility>

namespace postrider::store {

namespace {

constexpr std::chrono::milliseconds between_lock_reads{250};
constexpr std::int64_t ids_between_lock_reads = 256;

constexpr pg::statement publisher_ids{"publisher_ids",
                                      "select postrider.open_publishers()"};

} // namespace

publishers read_publishers(pg::connection& link, std::int64_t allocated) {
  publishers out{allocated, {}};
  for (const auto id : link.run(publisher_ids, {}).int8s(0, 0))
    out.ids.push_back(static_cast<std::uint32_t>(id));
  return out;
}

std::optional<publishers> publisher_watch::follow(pg::connection& link,
                                                  const new_rows& now) {
  auto out = std::exchange(learned_, std::nullopt);
  if (now.distributed || now.seen.running.empty())
    return out;
  const auto moment = std::chrono::steady_clock::now();
  if (std::exchange(oldest_, now.seen.xmin) != now.seen.xmin)
    ask_at_ = moment + between_lock_reads;
  if (moment < ask_at_ || now.allocated - asked_upto_ < ids_between_lock_reads)
    return out;
  ask_at_ = moment + between_lock_reads;
  asked_upto_ = now.allocated;
  learned_ = read_publishers(link, now.allocated);
  return out;
}

} // namespace postrider::store
