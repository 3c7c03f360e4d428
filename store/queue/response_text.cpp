#include "store/queue/response_text.hpp"

#include "core/utf8.hpp"

#include <algorithm>

namespace postrider::store {

std::string response_text(std::string_view bytes) {
  bytes = bytes.substr(0, response_limit);
  std::string out;
  out.reserve(bytes.size());
  while (!bytes.empty()) {
    const auto length = bytes.front() == '\0' ? 0 : utf8_length(bytes);
    if (length == 0)
      out.push_back('?');
    else
      out.append(bytes.substr(0, length));
    bytes.remove_prefix(std::max<std::size_t>(length, 1));
  }
  return out;
}

} // namespace postrider::store
