#include "config/assign.hpp"

#include "config/advice.hpp"
#include "config/nearest.hpp"
#include "config/render.hpp"
#include "config/size.hpp"
#include "core/http/address.hpp"
#include "core/http/no_proxy.hpp"
#include "core/portal/setting_values.hpp"
#include "core/text/text_decoder.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace postrider::config {

namespace {

using result = std::optional<complaint>;

template <class... Fs>
struct overloaded : Fs... {
  using Fs::operator()...;
};
template <class... Fs>
overloaded(Fs...) -> overloaded<Fs...>;

const auto describe_scalar =
    overloaded{[](const std::string& text) { return quote(text); },
               [](std::int64_t number) { return fmt::format("{}", number); },
               [](double number) { return fmt::format("{}", number); },
               [](const other_value& other) { return other.name; }};

std::string describe(const value& given) {
  return std::visit(overloaded{describe_scalar,
                               [](const std::vector<item>&) {
                                 return std::string{"a list"};
                               }},
                    given);
}

std::string describe(const item& given) {
  return std::visit(describe_scalar, given);
}

value as_value(const item& one) {
  return std::visit([](const auto& scalar) { return value{scalar}; }, one);
}

result wrong(std::string what) {
  return complaint{std::move(what)};
}

std::optional<std::int64_t> to_number(const std::string& text) {
  std::int64_t number = 0;
  const auto* end = text.data() + text.size();
  const auto [stop, fault] = std::from_chars(text.data(), end, number);
  if (fault != std::errc{} || stop != end)
    return std::nullopt;
  return number;
}

std::optional<double> to_fraction(const std::string& text) {
  double number = 0;
  const auto* end = text.data() + text.size();
  const auto [stop, fault] = std::from_chars(text.data(), end, number);
  if (fault != std::errc{} || stop != end)
    return std::nullopt;
  return number;
}

/// Without what may be the password of a URL.
std::string quote_openly(const std::string& text) {
  const auto at = text.rfind('@');
  return quote(at == text.npos ? text : "…" + text.substr(at));
}

result set(const text_field& to, const value& given) {
  const auto* text = std::get_if<std::string>(&given);
  if (!text)
    return wrong(
        fmt::format("{} is not a string (put it in quotes)", describe(given)));
  auto normal = *text;
  if ((to.refuse || to.parse) && !text->empty())
    if (auto fault = to.refuse ? to.refuse(*text) : to.parse(*text, normal))
      return wrong(fmt::format("{} {}", quote_openly(*text), *fault));
  *to.to = std::move(normal);
  return std::nullopt;
}

result set(const choice_field& to, const value& given) {
  const auto* text = std::get_if<std::string>(&given);
  const auto word = text ? fold_case(trim_whitespace(*text)) : "";
  if (std::find(to.words.begin(), to.words.end(), word) != to.words.end()) {
    *to.to = word;
    return std::nullopt;
  }
  return wrong(fmt::format("{} is not one of {}{}", describe(given),
                           fmt::join(to.words, ", "),
                           text ? did_you_mean(word, to.words) : ""));
}

result set(const flag_field& to, const value& given) {
  const auto* other = std::get_if<other_value>(&given);
  auto flag = other ? other->boolean : std::nullopt;
  if (const auto* text = std::get_if<std::string>(&given)) {
    const auto word = fold_case(trim_whitespace(*text));
    if (word == "true" || word == "on" || word == "yes" || word == "1")
      flag = true;
    else if (word == "false" || word == "off" || word == "no" || word == "0")
      flag = false;
  }
  if (!flag)
    return wrong(fmt::format("{} is not true or false", describe(given)));
  *to.to = *flag;
  return std::nullopt;
}

result set(const count_field& to, const value& given) {
  const auto* number = std::get_if<std::int64_t>(&given);
  if (!number) {
    const auto* text = std::get_if<std::string>(&given);
    const auto meant = text ? to_number(*text) : std::nullopt;
    return wrong(fmt::format("{} is not an integer{}", describe(given),
                             meant ? fmt::format(" (write {})", *meant) : ""));
  }
  if (*number < 0 || static_cast<std::size_t>(*number) < to.low
      || static_cast<std::size_t>(*number) > to.high)
    return wrong(
        fmt::format("{} is out of range ({} to {})", *number, to.low, to.high));
  *to.to = static_cast<std::size_t>(*number);
  return std::nullopt;
}

result set(const number_field& to, const value& given) {
  const auto* whole = std::get_if<std::int64_t>(&given);
  const auto* number = std::get_if<double>(&given);
  if (!whole && !number) {
    const auto* text = std::get_if<std::string>(&given);
    const auto meant = text ? to_fraction(*text) : std::nullopt;
    return wrong(fmt::format("{} is not a number{}", describe(given),
                             meant ? fmt::format(" (write {})", *meant) : ""));
  }
  const auto wanted = whole ? static_cast<double>(*whole) : *number;
  // Written so that what is no number at all is refused.
  if (!(wanted >= to.low && wanted <= to.high))
    return wrong(
        fmt::format("{} is out of range ({} to {})", wanted, to.low, to.high));
  *to.to = wanted;
  return std::nullopt;
}

result set(const size_field& to, const value& given) {
  const auto* text = std::get_if<std::string>(&given);
  const auto bytes = text ? parse_size(*text) : std::nullopt;
  if (!bytes)
    return wrong(fmt::format("{} is not a size (write {})", describe(given),
                             advise_size(given)));
  if (*bytes < to.low || *bytes > to.high)
    return wrong(fmt::format("{} is out of range ({} to {})", *text,
                             render_size(to.low), render_size(to.high)));
  *to.to = *bytes;
  return std::nullopt;
}

result set(const duration_field& to, const value& given) {
  const auto* text = std::get_if<std::string>(&given);
  const auto wait = text ? parse_any_duration(*text) : std::nullopt;
  if (!wait)
    return wrong(fmt::format("{} is not a duration (write {})", describe(given),
                             advise_duration(given, to.low, to.high)));
  if (*wait < to.low || *wait > to.high)
    return wrong(fmt::format("{} is out of range ({} to {})", *text,
                             render_duration(to.low),
                             render_duration(to.high)));
  *to.to = *wait;
  return std::nullopt;
}

result set(const durations_field& to, const value& given) {
  const auto* list = std::get_if<std::vector<item>>(&given);
  if (!list || list->empty() || list->size() > to.most)
    return wrong(fmt::format(
        "{} is not a list of 1 to {} durations (write "
        "[\"5s\", \"1m\"])",
        list && list->empty() ? "an empty list" : describe(given), to.most));
  std::vector<milliseconds> all;
  for (const auto& one : *list) {
    const auto* text = std::get_if<std::string>(&one);
    const auto wait = text ? parse_any_duration(*text) : std::nullopt;
    const auto fault = [&](const std::string& what) {
      return complaint{fmt::format("{} {}", describe(one), what), all.size()};
    };
    if (!wait)
      return fault(
          fmt::format("is not a duration (write {})",
                      advise_duration(as_value(one), to.low, to.high)));
    if (*wait < to.low || *wait > to.high)
      return fault(fmt::format("is out of range ({} to {})",
                               render_duration(to.low),
                               render_duration(to.high)));
    if (!all.empty() && *wait < all.back())
      return fault(fmt::format("is shorter than the one before it ({})",
                               render_duration(all.back())));
    all.push_back(*wait);
  }
  *to.to = std::move(all);
  return std::nullopt;
}

result set(const listen_field& to, const value& given) {
  const auto* text = std::get_if<std::string>(&given);
  if (to.may_be_empty && text && text->empty()) {
    *to.to = {};
    return std::nullopt;
  }
  const auto colon = text ? text->rfind(':') : std::string::npos;
  if (colon != std::string::npos) {
    auto host = text->substr(0, colon);
    const bool bracketed =
        host.size() > 2 && host.front() == '[' && host.back() == ']';
    if (bracketed)
      host = host.substr(1, host.size() - 2);
    // An IPv6 address without brackets could end in something like a port.
    const bool v6 = host.find(':') != std::string::npos;
    const auto port = to_number(text->substr(colon + 1));
    if (parse_ip(host) && v6 == bracketed && port && *port >= 0
        && *port <= 65'535) {
      *to.to = {host, static_cast<std::uint16_t>(*port)};
      return std::nullopt;
    }
  }
  return wrong(fmt::format("{} is not an address and port (write {})",
                           describe(given), advise_listen(given)));
}

result set(const networks_field& to, const value& given) {
  constexpr auto hint = "(write [\"10.0.0.0/8\", \"fd00::/8\"])";
  const auto* list = std::get_if<std::vector<item>>(&given);
  if (!list)
    return wrong(
        fmt::format("{} is not a list of networks {}", describe(given), hint));
  std::vector<std::string> all;
  for (const auto& one : *list) {
    const auto* text = std::get_if<std::string>(&one);
    if (!text || !parse_network(*text))
      return complaint{fmt::format("{} is not a network (write "
                                   "\"10.0.0.0/8\", \"fd00::/8\")",
                                   describe(one)),
                       all.size()};
    all.push_back(*text);
  }
  *to.to = std::move(all);
  return std::nullopt;
}

result set(const origins_field& to, const value& given) {
  const auto* list = std::get_if<std::vector<item>>(&given);
  if (!list || list->size() > portal::max_frame_origins)
    return wrong(fmt::format("must be a list of at most {} origins (write "
                             "[\"https://app.example.com\"])",
                             portal::max_frame_origins));
  std::vector<std::string> all;
  for (const auto& one : *list) {
    const auto* text = std::get_if<std::string>(&one);
    if (!text)
      return complaint{describe(one) + " is not a string", all.size()};
    std::string origin;
    if (const auto fault = portal::parse_frame_origin(*text, origin))
      return complaint{quote_openly(*text) + ' ' + *fault, all.size()};
    all.push_back(std::move(origin));
  }
  *to.to = std::move(all);
  return std::nullopt;
}

/// Splits at commas and white space, and leaves out empty parts.
std::vector<std::string> split_hosts(std::string_view text) {
  std::vector<std::string> parts;
  for (std::size_t from = 0; from < text.size();) {
    const auto end =
        std::min(text.find_first_of(", \t\r\n", from), text.size());
    if (end > from)
      parts.emplace_back(text.substr(from, end - from));
    from = end + 1;
  }
  return parts;
}

result set(const hosts_field& to, const value& given) {
  const auto* whole = std::get_if<std::string>(&given);
  const auto* list = std::get_if<std::vector<item>>(&given);
  if (!whole && !list)
    return wrong(fmt::format("{} is not a list of hosts (write "
                             "[\"example.com\", \"10.0.0.0/8\"])",
                             describe(given)));
  const auto items = list ? *list : std::vector<item>{*whole};
  std::vector<std::string> all;
  for (std::size_t i = 0; i < items.size(); ++i) {
    const auto* text = std::get_if<std::string>(&items[i]);
    if (!text)
      return complaint{describe(items[i]) + " is not a string", i};
    for (auto& entry : split_hosts(*text)) {
      if (!parse_no_proxy_entry(entry))
        return complaint{
            quote_openly(entry)
                + " is not a host name, domain, address or network (write "
                  "\"example.com\", \"example.com:8443\", \"10.0.0.0/8\" or "
                  "\"*\")",
            i};
      all.push_back(std::move(entry));
    }
  }
  if (all.size() > hosts_field::max_entries)
    return wrong(
        fmt::format("has more than {} entries", hosts_field::max_entries));
  *to.to = std::move(all);
  return std::nullopt;
}

result set(const ports_field& to, const value& given) {
  const auto* list = std::get_if<std::vector<item>>(&given);
  if (!list)
    return wrong(fmt::format("{} is not a list of ports (write [25, 5432])",
                             describe(given)));
  std::vector<std::uint16_t> all;
  for (const auto& one : *list) {
    const auto* number = std::get_if<std::int64_t>(&one);
    if (!number || *number < 1 || *number > 65'535)
      return complaint{
          fmt::format("{} is not a port (1 to 65535)", describe(one)),
          all.size()};
    all.push_back(static_cast<std::uint16_t>(*number));
  }
  *to.to = std::move(all);
  return std::nullopt;
}

result set(const secret_field&, const value&) {
  return wrong("is a secret");
}

/// Environment files often keep the quotes and line ending around a value.
std::string unquoted(std::string_view text) {
  text = trim_whitespace(text);
  if (text.size() >= 2 && text.find(text.front(), 1) == text.size() - 1
      && (text.front() == '"' || text.front() == '\''))
    text = text.substr(1, text.size() - 2);
  return std::string{text};
}

/// Splits `a,b` or `["a", "b"]`.
std::vector<std::string> split(std::string_view text) {
  if (text.starts_with('[') && text.ends_with(']'))
    text = trim_whitespace(text.substr(1, text.size() - 2));
  std::vector<std::string> parts;
  for (std::size_t from = 0; from < text.size();) {
    const auto comma = std::min(text.find(',', from), text.size());
    parts.push_back(unquoted(text.substr(from, comma - from)));
    from = comma + 1;
  }
  return parts;
}

} // namespace

std::optional<complaint> assign(const field& where, const value& given) {
  return std::visit([&](const auto& to) { return set(to, given); }, where);
}

value from_text(const field& where, const std::string& raw) {
  if (std::holds_alternative<text_field>(where))
    return raw;
  auto text = unquoted(raw);
  if (std::holds_alternative<count_field>(where))
    if (const auto number = to_number(text))
      return *number;
  if (std::holds_alternative<number_field>(where))
    if (const auto number = to_fraction(text))
      return *number;
  const bool ports = std::holds_alternative<ports_field>(where);
  // Brackets may also enclose an IPv6 address.
  const bool hosts =
      std::holds_alternative<hosts_field>(where)
      && !parse_no_proxy_entry(text.substr(0, text.find_first_of(", ")));
  if (!ports && !hosts && !std::holds_alternative<networks_field>(where)
      && !std::holds_alternative<origins_field>(where)
      && !std::holds_alternative<durations_field>(where))
    return text;
  std::vector<item> list;
  for (const auto& part : split(text)) {
    const auto number = ports ? to_number(part) : std::nullopt;
    list.push_back(number ? item{*number} : item{part});
  }
  return list;
}

} // namespace postrider::config
