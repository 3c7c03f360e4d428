#include "core/json/json_scan.hpp"

#include "core/json/json_tokens.hpp"

namespace postrider::api {

std::optional<json_scan_error> scan_json(const std::string& text) {
  constexpr std::size_t max_depth = 1023; // of containers that are not empty
  json_tokens tokens{text};
  std::string closers; // of the open containers
  const auto error = [&](bool is_too_deep = false) {
    return json_scan_error{
        static_cast<std::size_t>(tokens.position() - text.data()), is_too_deep};
  };
  for (;;) {
    if (bool has_escape = false;
        closers.ends_with('}')
        && !(tokens.take('"') && tokens.finish_string(has_escape)
             && tokens.take(':')))
      return error();
    if (const char first = tokens.peek(); first == '{' || first == '[') {
      tokens.take(first);
      closers += first == '{' ? '}' : ']';
      if (tokens.peek() != closers.back()) {
        if (closers.size() > max_depth)
          return error(true);
        continue;
      }
    } else if (!tokens.take_scalar()) {
      return error();
    }
    for (; !closers.empty() && !tokens.take(','); closers.pop_back())
      if (!tokens.take(closers.back()))
        return error();
    if (closers.empty())
      return tokens.at_end() ? std::nullopt : std::optional{error()};
  }
}

} // namespace postrider::api
