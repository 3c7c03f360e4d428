#include "ingest/schema_formats.hpp"

#include <algorithm>
#include <vector>

namespace postrider::api {

namespace {

std::vector<schema_format> make_formats() {
  // The 29th of February only in leap years.
  const std::string date =
      "(?:[0-9]{4}-(?:(?:0[13578]|1[02])-(?:0[1-9]|[12][0-9]|3[01])"
      "|(?:0[469]|11)-(?:0[1-9]|[12][0-9]|30)|02-(?:0[1-9]|1[0-9]|2[0-8]))"
      "|(?:[0-9][0-9](?:0[48]|[2468][048]|[13579][26])"
      "|(?:[02468][048]|[13579][26])00)-02-29)";
  const std::string time =
      "(?:[01][0-9]|2[0-3]):[0-5][0-9]:(?:[0-5][0-9]|60)(?:\\.[0-9]+)?"
      "(?:[Zz]|[+\\-](?:[01][0-9]|2[0-3]):[0-5][0-9])";
  const std::string byte = "(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  return {
      {"date", "a date such as 2026-11-29", '^' + date + '$'},
      {"time", "a time such as 20:11:04Z", '^' + time + '$'},
      {"date-time", "a time such as 2026-11-29T20:11:04Z",
       '^' + date + "[Tt]" + time + '$'},
      {"email", "an e-mail address", "^[^@\\s]+@[^@\\s]+$"},
      {"ipv4", "an IPv4 address", "^(?:" + byte + "\\.){3}" + byte + '$'},
      {"uri", "a URI with its scheme", "^[A-Za-z][A-Za-z0-9+.\\-]*:[^\\s]+$"},
      {"uuid", "a UUID",
       "^[0-9A-Fa-f]{8}-(?:[0-9A-Fa-f]{4}-){3}[0-9A-Fa-f]{12}$"},
  };
}

const std::vector<schema_format>& formats() {
  static const auto all = make_formats();
  return all;
}

} // namespace

const schema_format* find_format(std::string_view name) {
  const auto found = std::ranges::find(formats(), name, &schema_format::name);
  return found == formats().end() ? nullptr : &*found;
}

std::string format_names() {
  std::string out;
  for (const auto& one : formats()) {
    if (!out.empty())
      out += &one == &formats().back() ? " or " : ", ";
    out += one.name;
  }
  return out;
}

} // namespace postrider::api
