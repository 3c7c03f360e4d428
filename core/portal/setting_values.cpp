#include "core/portal/setting_values.hpp"

#include "core/ascii.hpp"
#include "core/crypto/base64.hpp"
#include "core/http/url.hpp"
#include "core/text/text_decoder.hpp"

#include <simdjson.h>

#include <algorithm>

namespace postrider::portal {

namespace {

std::string scheme_prefix(const url& where) {
  return where.tls ? "https://" : "http://";
}

/// Whether the root element, after any XML prolog and comments, is `svg`.
bool is_svg(std::string_view text) {
  if (text.starts_with("\xEF\xBB\xBF"))
    text.remove_prefix(3);
  for (;;) {
    text = trim_whitespace(text);
    std::string_view terminator = ">";
    if (text.starts_with("<!--"))
      terminator = "-->";
    else if (!text.starts_with("<?") && !text.starts_with("<!"))
      return text.starts_with("<svg");
    else if (text.starts_with("<!") && text.find('[') < text.find('>'))
      terminator = "]>"; // a DOCTYPE with entities
    const auto end = text.find(terminator);
    if (end == text.npos)
      return false;
    text.remove_prefix(end + terminator.size());
  }
}

std::string_view image_subtype(std::string_view bytes) {
  if (bytes.starts_with("\x89PNG\r\n\x1A\n"))
    return "png";
  if (bytes.starts_with("\xFF\xD8\xFF"))
    return "jpeg";
  if (bytes.size() >= 12 && bytes.starts_with("RIFF")
      && bytes.substr(8, 4) == "WEBP")
    return "webp";
  return is_svg(bytes) ? "svg+xml" : "";
}

} // namespace

std::optional<std::string> parse_base_url(std::string_view text,
                                          std::string& into) {
  const auto parsed = parse_url(trim_whitespace(text));
  if (const auto* fault = std::get_if<url_fault>(&parsed))
    return "is not a base URL: " + fault->what;
  const auto& where = std::get<url>(parsed);
  std::string_view path = where.target;
  if (path.find('?') != path.npos)
    return "is not a base URL: it must not have a query";
  while (path.ends_with('/'))
    path.remove_suffix(1);
  if (path.ends_with("/ui") || path.ends_with("/ui/portal"))
    return "must end before /ui, since links append /ui/portal to it";
  into = scheme_prefix(where) + where.authority() + std::string{path};
  return std::nullopt;
}

std::optional<std::string> parse_frame_origin(std::string_view text,
                                              std::string& into) {
  auto plain = fold_case(trim_whitespace(text));
  if (plain == "*")
    return "would let every site embed the portal: list the origins";
  const auto slashes = plain.find("://");
  if (slashes == plain.npos)
    return "is not an origin such as https://app.example.com: add the scheme";
  const bool wildcard = plain.compare(slashes, 5, "://*.") == 0;
  if (wildcard)
    plain.erase(slashes + 3, 2);
  const auto parsed = parse_url(plain);
  if (const auto* fault = std::get_if<url_fault>(&parsed))
    return "is not an origin: " + fault->what;
  const auto& where = std::get<url>(parsed);
  if (where.target != "/")
    return "is not an origin: remove the path and query";
  if (where.host.find_first_of(":_") != std::string::npos)
    return "is not valid in a Content-Security-Policy, which allows neither "
           "IPv6 addresses nor underscores";
  if (wildcard && (where.literal || where.host.find('.') == std::string::npos))
    return "must have a domain after the wildcard, such as "
           "https://*.example.com";
  into = scheme_prefix(where) + (wildcard ? "*." : "") + where.authority();
  return std::nullopt;
}

std::optional<std::string> parse_color(std::string_view text,
                                       std::string& into) {
  auto digits = fold_case(trim_whitespace(text));
  if (digits.starts_with('#'))
    digits.erase(0, 1);
  if ((digits.size() != 3 && digits.size() != 6)
      || std::ranges::any_of(digits, [](char c) { return hex_value(c) < 0; }))
    return "is not a hexadecimal color, such as \"#1a73e8\"";
  into = "#";
  for (const char digit : digits)
    into.append(6 / digits.size(), digit);
  return std::nullopt;
}

std::optional<std::string> parse_name(std::string_view text,
                                      std::string& into) {
  text = trim_whitespace(text);
  if (text.size() > max_name_bytes
      || !simdjson::validate_utf8(text.data(), text.size())
      || std::ranges::any_of(text, [](unsigned char c) { return c < ' '; }))
    return "must be one line of UTF-8, at most "
           + std::to_string(max_name_bytes) + " bytes";
  into = text;
  return std::nullopt;
}

std::optional<std::string> parse_logo(std::string_view bytes,
                                      std::string& into) {
  const auto subtype = image_subtype(bytes);
  if (subtype.empty())
    return "is not a PNG, JPEG, WebP or SVG image";
  into =
      "data:image/" + std::string{subtype} + ";base64," + encode_base64(bytes);
  return std::nullopt;
}

} // namespace postrider::portal
