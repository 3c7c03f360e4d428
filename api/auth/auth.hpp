#pragma once

#include "api/common/call.hpp"

namespace postrider::api {

/// What a key begins with that the API has made; 48 hexadecimal digits follow.
inline constexpr std::string_view key_prefix = "pr_";
inline constexpr std::size_t key_digits = 48;

/// A new one.
std::string fresh_key();

/// Goes on with `then` when the request carries a key that is good, in the one
/// place where it belongs, with what it is good for in `call::who`; else
/// answers 401. Every wrong key of one form takes the same time.
void authenticate(call_ptr request, void (*then)(call_ptr));

} // namespace postrider::api
