#include "ingest/schema/schema_formats.hpp"

#include <algorithm>
#include <vector>

namespace postrider::api {

namespace {

/// RFC 4291: `::` stands for one or more groups, and an IPv4 address for the
/// last two.
std::string ipv6_pattern(const std::string& ipv4) {
  const std::string group = "[0-9A-Fa-f]{1,4}";
  const auto groups = [&](int min, int max) {
    return "(?:" + group + ":){" + std::to_string(min) + ','
           + std::to_string(max) + '}';
  };
  auto out = "^(?:" + groups(7, 7) + group + '|' + groups(6, 6) + ipv4;
  for (int before = 0; before <= 7; ++before) {
    out += '|' + (before == 0 ? ":" : groups(before, before)) + ":(?:";
    if (before <= 6)
      out += '|' + groups(0, 6 - before) + group;
    if (before <= 5)
      out += '|' + groups(0, 5 - before) + ipv4;
    out += ')';
  }
  return out + ")$";
}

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
  const auto ipv4 = "(?:" + byte + "\\.){3}" + byte;
  const std::string label = "[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
  const std::string pointer = "(?:/(?:[^/~]|~[01])*)*";
  return {
      {"date", "a date such as 2026-11-29", '^' + date + '$'},
      {"time", "a time such as 20:11:04Z", '^' + time + '$'},
      {"date-time", "a time such as 2026-11-29T20:11:04Z",
       '^' + date + "[Tt]" + time + '$'},
      {"email", "an e-mail address", "^[^@\\s]+@[^@\\s]+$"},
      {"ipv4", "an IPv4 address", '^' + ipv4 + '$'},
      {"ipv6", "an IPv6 address", ipv6_pattern(ipv4)},
      {"hostname", "a host name",
       "^(?=.{1,253}\\.?$)" + label + "(?:\\." + label + ")*\\.?$"},
      {"json-pointer", "a JSON Pointer", '^' + pointer + '$'},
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

} // namespace postrider::api
