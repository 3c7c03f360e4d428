#include "store/queue/payload_reader.hpp"

#include "store/connection_pool.hpp"
#include "store/pg/pg.hpp"

#include <utility>

namespace postrider::store {

namespace {

constexpr pg::statement payload_by_id{.name = "payload_by_id",
                                      .sql = R"(
select payload, erased_at is not null from postrider.event where id = $1::uuid)",
                                      .replanned = true};

} // namespace

payload_reader::payload_reader(const database& where)
    : link_{std::make_unique<pg::connection>(
        where.pooled_in(connection_pool::make(0)),
        pg::connection::options{.application_name = "postrider payloads"})} {}

payload_reader::~payload_reader() = default;

std::optional<event_content> payload_reader::with_payload(event_content event) {
  std::erase_if(in_use_, [](const auto& one) { return one.second.expired(); });
  auto& shared = in_use_[event.id];
  event.payload = shared.lock();
  if (event.payload)
    return event;
  const auto found = link_->run(payload_by_id, pg::params{}.id(event.id));
  if (found.size() == 0)
    return std::nullopt;
  event.erased = found.boolean(0, 1);
  if (!event.erased)
    shared = event.payload =
        std::make_shared<const std::string>(found.bytes(0, 0));
  return event;
}

} // namespace postrider::store
