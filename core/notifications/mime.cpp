#include "core/notifications/mime.hpp"

#include "core/crypto/base64.hpp"
#include "core/utf8.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <ctime>

namespace postrider::mail {

namespace {

constexpr std::size_t mime_line_length = 76;
constexpr std::size_t max_plain_header = 400;
// With the field name, an encoded word of so many bytes fits in a line.
constexpr std::size_t encoded_word_bytes = 39;

bool disturbs_a_line(char32_t point) {
  return point < 0x20 || (point >= 0x7f && point <= 0x9f)
         || (point >= 0x2028 && point <= 0x202e)
         || (point >= 0x2066 && point <= 0x2069);
}

bool is_plain_header_text(std::string_view text) {
  return text.size() <= max_plain_header && text.find("=?") == text.npos
         && std::ranges::all_of(text,
                                [](char c) { return c >= ' ' && c <= '~'; });
}

/// RFC 2047. A character is never split between two words.
std::string encoded_words(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    auto size = std::min(text.size(), encoded_word_bytes);
    while (size < text.size() && (text[size] & 0xc0) == 0x80)
      --size;
    out += out.empty() ? "" : "\r\n ";
    out += "=?UTF-8?B?" + encode_base64(text.substr(0, size)) + "?=";
    text.remove_prefix(size);
  }
  return out;
}

std::string subject_field(std::string_view subject) {
  const auto line = single_line(subject);
  return is_plain_header_text(line) ? line : encoded_words(line);
}

std::string sender_field(const mailbox& from) {
  const auto name = single_line(from.name);
  if (name.empty())
    return from.address;
  const bool plain =
      is_plain_header_text(name) && name.find_first_of("\"\\") == name.npos;
  return (plain ? '"' + name + "\" <" : encoded_words(name) + "\r\n <")
         + from.address + '>';
}

std::string date_field(std::chrono::sys_seconds date) {
  const std::time_t seconds = date.time_since_epoch().count();
  std::tm parts{};
  ::gmtime_r(&seconds, &parts);
  std::array<char, 64> text{};
  // The program keeps the C locale, whose names are those of RFC 5322.
  return {text.data(), std::strftime(text.data(), text.size(),
                                     "%a, %d %b %Y %H:%M:%S +0000", &parts)};
}

std::string quoted_printable(std::string_view text) {
  constexpr std::string_view digits = "0123456789ABCDEF";
  std::string out;
  std::size_t column = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    if (byte == '\n') {
      out += "\r\n";
      column = 0;
      continue;
    }
    if (column + 3 >= mime_line_length) {
      out += "=\r\n";
      column = 0;
    }
    const bool ends_line = i + 1 == text.size() || text[i + 1] == '\n';
    if (byte < ' ' || byte > '~' || byte == '=' || (byte == ' ' && ends_line)
        || (byte == '.' && column == 0)) {
      out += {'=', digits[byte >> 4], digits[byte & 15]};
      column += 3;
    } else {
      out += text[i];
      ++column;
    }
  }
  return out;
}

std::string text_part(const std::string& subtype, std::string_view text) {
  return "Content-Type: text/" + subtype
         + "; charset=utf-8\r\n"
           "Content-Transfer-Encoding: quoted-printable\r\n\r\n"
         + quoted_printable(text);
}

std::string logo_part(std::string_view url) {
  const auto type_begins = url.find(':') + 1;
  std::string out = "Content-Type: ";
  out += url.substr(type_begins, url.find(';') - type_begins);
  out += "\r\nContent-Transfer-Encoding: base64\r\n"
         "Content-Disposition: inline\r\nContent-ID: <";
  out += logo_id;
  out += ">\r\n";
  for (auto at = url.find(',') + 1; at < url.size(); at += mime_line_length)
    out.append("\r\n").append(url.substr(at, mime_line_length));
  return out;
}

std::string multipart(const std::string& subtype, std::string_view parameters,
                      const std::string& first, const std::string& second) {
  // Neither quoted-printable nor base64 can contain `=_`.
  const auto boundary = "=_" + subtype;
  return "Content-Type: multipart/" + subtype + std::string{parameters}
         + "; boundary=\"" + boundary + "\"\r\n\r\n--" + boundary + "\r\n"
         + first + "\r\n--" + boundary + "\r\n" + second + "\r\n--" + boundary
         + "--\r\n";
}

} // namespace

std::string single_line(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    if (utf8_length(text) == 0) {
      append_utf8(out, 0xfffd);
      text.remove_prefix(1);
      continue;
    }
    const auto point = take_code_point(text);
    append_utf8(out, disturbs_a_line(point) ? U' ' : point);
  }
  return out;
}

std::string encode(const message& mail) {
  auto html = text_part("html", mail.html);
  if (!mail.logo.empty())
    html = multipart("related", "; type=\"text/html\"", html,
                     logo_part(mail.logo));
  const auto& sender = mail.from.address;
  return "From: " + sender_field(mail.from) + "\r\nTo: " + mail.to
         + "\r\nSubject: " + subject_field(mail.subject)
         + "\r\nDate: " + date_field(mail.date) + "\r\nMessage-ID: <" + mail.id
         + sender.substr(sender.find('@'))
         + ">\r\nAuto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\n"
         + multipart("alternative", "", text_part("plain", mail.text), html);
}

} // namespace postrider::mail
