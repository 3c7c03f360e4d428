#include "core/http/curl_command.hpp"

#include "core/ascii.hpp"

#include <algorithm>

namespace postrider {

namespace {

bool is_printable_ascii(char c) {
  return c >= ' ' && c <= '~';
}

/// Writes exactly these bytes. Those in `also` are escaped though printable.
std::string printf_command(std::string_view bytes, std::string_view also) {
  std::string out = "printf '";
  const auto start = out.size();
  for (const char c : bytes) {
    const auto byte = static_cast<unsigned char>(c);
    if (c == '%' || c == '\\')
      out.append(2, c);
    else if (c == '\n')
      out += "\\n";
    else if (is_printable_ascii(c) && also.find(c) == also.npos
             && (c != '-' || out.size() > start))
      out += c;
    else
      out += {'\\', static_cast<char>('0' + (byte >> 6)),
              static_cast<char>('0' + (byte >> 3 & 7)),
              static_cast<char>('0' + (byte & 7))};
  }
  return out + '\'';
}

/// One argument. `text` has no NUL and does not end in a line feed.
std::string shell_word(std::string_view text) {
  // An interactive shell may expand `!` anywhere between double quotes.
  if (!std::ranges::all_of(text, is_printable_ascii))
    return "\"$(" + printf_command(text, "'!\"") + ")\"";
  std::string out = "'";
  for (const char c : text)
    c == '\'' ? out += "'\\''" : out += c;
  return out + '\'';
}

} // namespace

std::string curl_command(std::string_view method, std::string_view url,
                         std::span<const header> headers,
                         std::string_view body) {
  auto out = printf_command(body, "'")
             + " |\n  curl --globoff --path-as-is --request "
             + shell_word(method) + " --url " + shell_word(url);
  const auto add_header = [&](const std::string& line) {
    out.append(" \\\n  --header ").append(shell_word(line));
  };
  // For curl, `Name:` removes a header and `Name;` sends an empty one.
  for (const auto& [name, value] : headers)
    add_header(trim(value).empty()
                   ? name + ";"
                   : std::string{name}.append(": ").append(value));
  if (body.size() > 1024)
    add_header("Expect:");
  return out + " \\\n  --data-binary @-";
}

} // namespace postrider
