#include "core/amqp_options.hpp"

#include "core/ascii.hpp"
#include "core/http/percent_encoding.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <map>
#include <utility>

namespace postrider {

namespace {

struct dsn_value {
  std::string encoded;
  std::string text;
};
using dsn_query = std::map<std::string, dsn_value, std::less<>>;

/// They tune PHP's client, or concern only consumers and delayed messages.
constexpr auto ignored_dsn_options = std::to_array<std::string_view>(
    {"channel_max", "connection_name", "delay", "frame_max", "heartbeat",
     "persistent", "prefetch_count", "queues", "read_timeout", "retry",
     "rpc_timeout", "write_timeout"});

struct dsn_advice {
  std::string_view option;
  std::string_view instead;
};
constexpr auto dsn_advice_table = std::to_array<dsn_advice>({
    {"host", "write it as in amqp://HOST:PORT"},
    {"port", "write it as in amqp://HOST:PORT"},
    {"user", "set `auth`, or write user:password@"},
    {"login", "set `auth`, or write user:password@"},
    {"password", "set `auth`, or write user:password@"},
    {"cacert",
     "remove it, and set `ca_certificate` or http.ca_file for a private CA"},
    {"cert", "set `client_certificate`"},
    {"key", "set `client_certificate`"},
    {"sasl_method", "without `auth`, `client_certificate` is the login"},
    {"verify", "certificates are always verified; see http.ca_file"},
    {"exchange", "declare the exchange yourself, and add auto_setup=false"},
});

std::optional<dsn_query> parse_dsn_query(std::string_view query) {
  dsn_query out;
  while (!query.empty()) {
    const auto item = query.substr(0, query.find('&'));
    query.remove_prefix(std::min(item.size() + 1, query.size()));
    const auto name = item.substr(0, item.find('='));
    const auto value = item.substr(std::min(name.size() + 1, item.size()));
    auto key = percent_decode(name, ' ');
    auto text = percent_decode(value, ' ');
    if (!key || !text)
      return std::nullopt;
    if (!item.empty())
      out[*std::move(key)] = {std::string{value}, *std::move(text)};
  }
  return out;
}

std::optional<dsn_value> take_dsn_option(dsn_query& from,
                                         const std::string& name) {
  auto node = from.extract(name);
  return node ? std::optional{std::move(node.mapped())} : std::nullopt;
}

/// By PHP's rules for booleans. Both options that are flags default to true.
bool is_dsn_flag_on(const dsn_query& query, std::string_view name) {
  const auto found = query.find(name);
  if (found == query.end())
    return true;
  constexpr std::array<std::string_view, 4> words{"1", "true", "on", "yes"};
  return std::ranges::any_of(words, [&](std::string_view word) {
    return std::ranges::equal(found->second.text, word, {}, ascii_lower);
  });
}

/// 0 means none to Symfony, and leaves the default here.
bool take_dsn_timeout(dsn_query& from, const std::string& name, double lowest,
                      std::optional<std::chrono::milliseconds>& out) {
  const auto given = take_dsn_option(from, name);
  if (!given || given->text.empty())
    return true;
  double seconds = 0;
  const auto* last = given->text.data() + given->text.size();
  const auto [end, error] = std::from_chars(given->text.data(), last, seconds);
  if (error != std::errc{} || end != last)
    return false;
  if (seconds >= lowest && seconds <= 60)
    out = std::chrono::milliseconds{std::llround(seconds * 1000)};
  return out || seconds == 0;
}

std::string as_path_segment(const dsn_value& value) {
  std::string out;
  for (const char c : value.encoded)
    if (c == '/' || c == '?')
      out += c == '/' ? "%2F" : "%3F";
    else
      out += c == '+' ? "%20" : std::string(1, c);
  return out.empty() ? "%2F" : out;
}

/// As in Symfony, the query takes precedence over the path.
void move_names_to_path(dsn_query& from, std::string& address,
                        target_members& target) {
  const auto vhost = take_dsn_option(from, "vhost");
  auto exchange = take_dsn_option(from, "exchange[name]");
  if (exchange && exchange->text.empty()) { // which a path cannot express
    target["exchange"] = "";
    exchange.reset();
  }
  if (!vhost && !exchange)
    return;
  const auto start =
      std::min(address.find('/', address.find("//") + 2), address.size());
  const auto path = address.substr(std::min(start + 1, address.size()));
  const auto slash = std::min(path.find('/'), path.size());
  const auto first = slash == 0 ? "%2F" : path.substr(0, slash);
  address =
      address.substr(0, start) + '/' + (vhost ? as_path_segment(*vhost) : first)
      + (exchange ? '/' + as_path_segment(*exchange) : path.substr(slash));
}

std::string_view dsn_option_group(std::string_view name) {
  return name.substr(0, name.find('['));
}

/// Whether leaving the option out changes nothing that a consumer could see.
bool is_harmless_dsn_option(const dsn_query& query, std::string_view name,
                            bool tls, bool declares) {
  const auto group = dsn_option_group(name);
  if (group == "verify")
    return !tls || is_dsn_flag_on(query, name);
  if (group == "cacert" || group == "cert" || group == "key")
    return !tls;
  if (name.starts_with("exchange[flags]")
      || name.starts_with("exchange[arguments]")
      || name.starts_with("exchange[bindings]"))
    return !declares;
  return name == "auto_setup"
         || std::ranges::count(ignored_dsn_options, group) > 0;
}

url_fault unsupported_dsn_option(std::string_view name, bool declares) {
  const auto group = dsn_option_group(name);
  const auto advice =
      std::ranges::find(dsn_advice_table, group, &dsn_advice::option);
  const bool advised =
      advice != dsn_advice_table.end() && (group != "exchange" || declares);
  std::string shown;
  for (const char c : name.substr(0, 64))
    shown += c >= ' ' && c <= '~' ? c : '?';
  return {"the option `" + shown + "` is not supported: "
          + std::string{advised ? advice->instead
                                : "remove it; settings go in `target`"}};
}

} // namespace

std::variant<amqp_options, url_fault> take_amqp_options(std::string& text) {
  const auto mark = text.find('?');
  // After an @, the "query" may be the rest of a password.
  if (kind_of_url(text) != target_kind::rabbitmq || mark == std::string::npos
      || text.find_first_of("@#") != std::string::npos)
    return amqp_options{};
  auto query = parse_dsn_query(std::string_view{text}.substr(mark + 1));
  text.erase(mark);
  if (!query)
    return url_fault{"the query must be percent-encoded UTF-8; write % as %25"};
  amqp_options out;
  if (!take_dsn_timeout(*query, "confirm_timeout", 1, out.timeout))
    return url_fault{"`confirm_timeout` must be 1 to 60 seconds"};
  if (!take_dsn_timeout(*query, "connect_timeout", 0.1, out.connect_timeout))
    return url_fault{"`connect_timeout` must be 0.1 to 60 seconds"};
  move_names_to_path(*query, text, out.target);
  if (const auto key =
          take_dsn_option(*query, "exchange[default_publish_routing_key]"))
    out.target["routing_key"] = key->text;
  const auto type = take_dsn_option(*query, "exchange[type]");
  const bool declares = type && is_dsn_flag_on(*query, "auto_setup");
  if (declares)
    out.target["exchange_type"] = type->text;
  const bool tls = text.find(':') == std::string_view{"amqps"}.size();
  for (const auto& [name, value] : *query)
    if (!is_harmless_dsn_option(*query, name, tls, declares))
      return unsupported_dsn_option(name, declares);
  return out;
}

} // namespace postrider
