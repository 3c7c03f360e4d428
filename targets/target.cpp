#include "targets/target.hpp"

#include "targets/http/http_target.hpp"
#include "targets/kafka/kafka_target.hpp"
#include "targets/rabbitmq/rabbitmq_target.hpp"
#include "targets/sqs/sqs_target.hpp"

#include <array>

namespace postrider::targets {

std::span<const target* const> all_targets() {
  static const auto all = std::to_array<const target*>(
      {&http_target(), &rabbitmq_target(), &kafka_target(), &sqs_target()});
  return all;
}

const target& target_of(const endpoint& to) {
  return *all_targets()[static_cast<std::size_t>(to.kind)];
}

} // namespace postrider::targets
