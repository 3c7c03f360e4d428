#pragma once

#include "cli/client/failure.hpp"

#include <string>
#include <string_view>

namespace postrider::app {

/// What an answer of the API that is no success means: a problem document is
/// told in words, each pointer on a line of its own, with the next step.
failure failure_of(int status, std::string_view body);

/// For a response that a node would not have sent, such as a proxy's.
failure unexpected_response(int status, std::string_view body);

/// A string or number field that the response must have; throws `failure`.
std::string required_member(std::string_view body, std::string_view name);

/// Returns a response that has the field `name`; throws `failure` otherwise.
std::string having(std::string_view name, std::string body);

} // namespace postrider::app
