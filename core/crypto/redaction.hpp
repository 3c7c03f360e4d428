#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace postrider {

/// Masks each place where `text` has one of the secrets, as a receiver may echo
/// what it was sent. A secret is also found if it is escaped as in JSON, URLs
/// or HTML, if the text ends within it, or if only its first 16 bytes or more
/// are there. One of less than four bytes is left alone: it would be found
/// anywhere. Each byte of the text costs at most 32 binary searches, however
/// many secrets there are.
void redact(std::string& text, std::vector<std::string_view> secrets);
void redact(std::string& text, std::string_view secret);

/// A sensitive header's value, and the parts of it that are secrets by
/// themselves: the token of `Bearer …`, and the values of cookies.
std::vector<std::string_view> secret_parts(std::string_view value);

} // namespace postrider
