#include "store/citus/script.hpp"

#include <algorithm>
#include <cctype>

namespace postrider::store::citus {

namespace {

bool is_word_character(char c) {
  const auto byte = static_cast<unsigned char>(c);
  return std::isalnum(byte) != 0 || c == '_' || byte >= 0x80;
}

// Each of these returns the length of what `text` starts with, or of all of
// `text` if that is not closed.

std::size_t through(std::string_view text, std::string_view end,
                    std::size_t from) {
  const auto found = text.find(end, from);
  return found == std::string_view::npos ? text.size() : found + end.size();
}

std::size_t comment_length(std::string_view text) {
  if (text.starts_with("--"))
    return through(text, "\n", 2);
  if (!text.starts_with("/*"))
    return 0;
  std::size_t at = 2;
  for (int depth = 1; depth > 0 && at < text.size();) {
    const auto pair = text.substr(at, 2);
    const int change = int{pair == "/*"} - int{pair == "*/"};
    depth += change;
    at += change == 0 ? 1 : 2;
  }
  return at;
}

std::size_t escape_string_length(std::string_view text) {
  for (std::size_t at = 2; at < text.size(); ++at) {
    if (text[at] == '\\' || text.substr(at, 2) == "''")
      ++at;
    else if (text[at] == '\'')
      return at + 1;
  }
  return text.size();
}

std::size_t token_length(std::string_view text) {
  if (text.starts_with("e'") || text.starts_with("E'"))
    return escape_string_length(text);
  if (text[0] == '\'' || text[0] == '"')
    return through(text, text.substr(0, 1), 1);
  const bool is_dollar = text[0] == '$';
  if (!is_dollar && !is_word_character(text[0]))
    return 1;
  std::size_t at = 1;
  while (at < text.size()
         && (is_word_character(text[at]) || (text[at] == '$' && !is_dollar)))
    ++at;
  if (is_dollar && at < text.size() && text[at] == '$')
    return through(text, text.substr(0, at + 1), at + 1);
  return at;
}

} // namespace

std::vector<std::string_view> split_statements(std::string_view script) {
  std::vector<std::string_view> out;
  std::size_t start = std::string_view::npos;
  std::size_t end = 0;
  const auto finish = [&] {
    if (start != std::string_view::npos)
      out.push_back(script.substr(start, end - start));
    start = std::string_view::npos;
  };
  int depth = 0;
  for (std::size_t at = 0; at < script.size();) {
    const auto rest = script.substr(at);
    if (const auto comment = comment_length(rest); comment > 0) {
      at += comment;
    } else if (std::isspace(static_cast<unsigned char>(rest[0])) != 0) {
      ++at;
    } else if (rest[0] == ';' && depth == 0) {
      finish();
      ++at;
    } else {
      depth = std::max(0, depth + int{rest[0] == '('} - int{rest[0] == ')'});
      start = std::min(start, at);
      at += token_length(rest);
      end = at;
    }
  }
  finish();
  return out;
}

} // namespace postrider::store::citus
