#pragma once

#include "targets/consumer.hpp"

namespace postrider::targets::rabbitmq {

std::unique_ptr<consumer> open_consumer(const consumer_settings& settings);

} // namespace postrider::targets::rabbitmq
