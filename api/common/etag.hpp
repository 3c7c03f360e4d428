#pragma once

#include "api/common/call.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <variant>

namespace postrider::api {

/// The ETag of a version.
std::string etag_of(std::int64_t version);

/// What `If-Match` asks for: a version, or anything. A problem (412) when it
/// is no tag of ours, which therefore can't match.
std::variant<std::optional<std::int64_t>, problem>
read_if_match(const call& request);

/// True when the caller has this version already, by `If-None-Match`.
bool is_known(const call& request, std::int64_t version);

/// 304: what the caller has is the present one.
void answer_unchanged(call& to, std::int64_t version);

/// 412.
problem precondition_failed();

} // namespace postrider::api
