#pragma once

#include <string>
#include <string_view>

namespace postrider {

/// Puts a mask in each place where `text` holds the secret, as a receiver may
/// give back what it was sent; also where the text was cut off within it. One
/// of less than four bytes is left alone: it would be found anywhere.
void redact(std::string& text, std::string_view secret);

} // namespace postrider
