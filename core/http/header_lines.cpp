#include "core/http/header_lines.hpp"

#include <algorithm>
#include <array>
#include <charconv>

namespace postrider {

namespace {

// In both, the first comparison decides for most bytes.
bool ends_a_line(std::string_view text) {
  return std::any_of(text.begin(), text.end(), [](unsigned char c) {
    return c <= '\r' && (c == '\r' || c == '\n' || c == '\0');
  });
}

bool ends_a_name(std::string_view text) {
  return text.empty()
         || std::any_of(text.begin(), text.end(), [](unsigned char c) {
              return c <= ':' && (c <= ' ' || c == ':');
            });
}

bool frames_the_request(std::string_view name) {
  static constexpr std::array<std::string_view, 6> names{
      "host",   "content-length", "transfer-encoding",
      "expect", "connection",     "upgrade"};
  return std::any_of(names.begin(), names.end(), [&](std::string_view each) {
    return each.size() == name.size() && same_header_name(each, name);
  });
}

} // namespace

header_lines::header_lines(std::initializer_list<header> fields) {
  for (const auto& [name, value] : fields)
    add(name, value);
}

void header_lines::add(std::string_view prefix, std::string_view rest,
                       std::string_view value) {
  const auto start = text_.size();
  text_ += prefix;
  text_ += rest;
  const auto name = std::string_view{text_}.substr(start);
  if (ends_a_name(name) || ends_a_line(value))
    fault_ = "a header contains a line terminator or another forbidden byte";
  else if (frames_the_request(name))
    fault_ = "the header '" + std::string{name} + "' is set by the HTTP client";
  else {
    text_ += ": ";
    text_ += value;
    text_ += "\r\n";
    return;
  }
  text_.resize(start);
}

void header_lines::add(std::string_view prefix, std::string_view rest,
                       std::int64_t value) {
  std::array<char, 20> digits;
  const auto end =
      std::to_chars(digits.data(), digits.data() + digits.size(), value).ptr;
  add(prefix, rest,
      {digits.data(), static_cast<std::size_t>(end - digits.data())});
}

void header_lines::add_valid(std::string_view prefix, std::string_view rest,
                             std::string_view value) {
  text_.append(prefix).append(rest).append(": ").append(value).append("\r\n");
}

std::string_view header_lines::find(std::string_view name) const {
  for (auto rest = text(); !rest.empty();) {
    const auto line = rest.substr(0, rest.find('\r'));
    if (line.size() > name.size() && line[name.size()] == ':'
        && same_header_name(line.substr(0, line.find(':')), name))
      return line.substr(name.size() + 2);
    rest.remove_prefix(line.size() + 2);
  }
  return {};
}

} // namespace postrider
