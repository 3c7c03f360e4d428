#pragma once

#include "core/destination.hpp"
#include "net/http_client.hpp"

namespace postrider::targets::sqs {

/// A signed call of SQS's JSON API, such as `SendMessageBatch`.
net::http_request signed_request(const broker_settings& settings,
                                 const std::string& action, std::string json);

} // namespace postrider::targets::sqs
