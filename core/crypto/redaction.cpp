#include "core/crypto/redaction.hpp"

#include "core/http/header_names.hpp"

#include <algorithm>

namespace postrider {

namespace {

constexpr std::size_t shortest = 4;

} // namespace

void redact(std::string& text, std::string_view secret) {
  if (secret.size() < shortest)
    return;
  for (auto at = text.find(secret); at != std::string::npos;
       at = text.find(secret, at + masked_value.size()))
    text.replace(at, secret.size(), masked_value);
  for (auto part = std::min(secret.size() - 1, text.size()); part >= shortest;
       --part)
    if (text.ends_with(secret.substr(0, part))) {
      text.resize(text.size() - part);
      text += masked_value;
      return;
    }
}

} // namespace postrider
