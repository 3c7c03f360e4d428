#pragma once

#include "tests/support/raw_client.hpp"

#include <nlohmann/json.hpp>

#include <string>
#include <string_view>

namespace postrider::testing {

/// What `/openapi.json` says of a call; null when it knows no such path or
/// method.
const nlohmann::json* described_call(const nlohmann::json& document,
                                     std::string_view method,
                                     std::string_view target);

/// What is wrong with an answer by the document: a status, a code, a member or
/// a value that it does not have, or one that is missing; empty when it holds.
/// What the server itself refuses is no route's.
std::string undescribed(const nlohmann::json& document, std::string_view method,
                        std::string_view target, const raw_answer& answer);

} // namespace postrider::testing
