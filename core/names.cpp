#include "core/names.hpp"

#include <algorithm>

namespace postrider {

namespace {

bool is_letter_or_digit(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z')
         || (c >= 'A' && c <= 'Z');
}

template <class Predicate>
bool all_chars(std::string_view text, Predicate predicate) {
  return std::all_of(text.begin(), text.end(), predicate);
}

bool is_lower_hex(std::string_view text) {
  return all_chars(text, [](char c) {
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
  });
}

} // namespace

bool is_id(std::string_view text) {
  if (text.empty() || text.size() > max_id_size || text == "." || text == "..")
    return false;
  return all_chars(text, [](char c) {
    return is_letter_or_digit(c) || c == '_' || c == '-' || c == '.'
           || c == ':';
  });
}

bool is_plain_id(std::string_view text) {
  return !text.empty() && text.size() <= 128 && all_chars(text, [](char c) {
    return is_letter_or_digit(c) || c == '_' || c == '-';
  });
}

bool is_key(std::string_view text) {
  return !text.empty() && text.size() <= max_id_size
         && all_chars(text, [](char c) { return c > 0x20 && c < 0x7f; });
}

bool is_event_type(std::string_view text) {
  if (text.empty() || text.size() > 255 || text.front() == '.'
      || text.back() == '.' || text.find("..") != text.npos)
    return false;
  return all_chars(text, [](char c) {
    return is_plain_type_character(c) || c == '-' || c == '/' || c == ':';
  });
}

bool is_plain_type_character(char c) {
  return is_letter_or_digit(c) || c == '_' || c == '.';
}

bool is_plain_type(std::string_view text) {
  return text.find_first_of("-/:") == text.npos;
}

bool is_traceparent(std::string_view text) {
  return text.size() == 55 && text.starts_with("00-") && text[35] == '-'
         && text[52] == '-' && is_lower_hex(text.substr(3, 32))
         && is_lower_hex(text.substr(36, 16)) && is_lower_hex(text.substr(53))
         && text.substr(3, 32).find_first_not_of('0') != text.npos
         && text.substr(36, 16).find_first_not_of('0') != text.npos;
}

} // namespace postrider
