#include "core/template/escaping.hpp"

#include "core/http/header_text.hpp"
#include "core/json/json_writer.hpp"

#include <algorithm>

namespace postrider::templates {

namespace {

void append_json_text(std::string& out, std::string_view text) {
  if (std::ranges::all_of(text, [](char c) {
        return c >= ' ' && c <= '~' && c != '"' && c != '\\';
      })) {
    out += text;
    return;
  }
  const auto quoted = api::json_writer{}.string(text).take();
  out.append(quoted, 1, quoted.size() - 2);
}

/// Slack decodes only the first three entities.
void append_entities(std::string& out, std::string_view text, bool xml) {
  for (const char c : text) {
    if (c == '&')
      out += "&amp;";
    else if (c == '<')
      out += "&lt;";
    else if (c == '>')
      out += "&gt;";
    else if (xml
             && (c == '"' || c == '\'' || c == '\t' || c == '\n' || c == '\r'))
      out += "&#" + std::to_string(int{c}) + ';';
    else if (xml && static_cast<unsigned char>(c) < ' ') // not allowed in XML
      out += "\xef\xbf\xbd";
    else
      out += c;
  }
}

void append_markdown_text(std::string& out, std::string_view text) {
  constexpr std::string_view markup = "\\`*_~|<>[]()#+-=.!:@&";
  for (const char c : text) {
    if (markup.find(c) != std::string_view::npos)
      out += '\\';
    out += c;
  }
}

} // namespace

void append_escaped(std::string& out, std::string_view text, escaping syntax) {
  switch (syntax) {
  case escaping::none:
    out += text;
    return;
  case escaping::json:
    return append_json_text(out, text);
  case escaping::header:
    if (is_header_text(text))
      out += text;
    else
      out += header_text(text);
    return;
  case escaping::url:
    out += percent_encode(text, " !\"#$%&'()*+,/:;<=>?@[\\]^`{|}");
    return;
  case escaping::xml:
  case escaping::slack:
    return append_entities(out, text, syntax == escaping::xml);
  case escaping::markdown:
    return append_markdown_text(out, text);
  }
}

} // namespace postrider::templates
