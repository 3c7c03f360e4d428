#include "core/destination.hpp"

#include "core/ascii.hpp"
#include "core/http/percent_encoding.hpp"

#include <algorithm>
#include <array>

namespace postrider {

namespace {

struct broker_scheme {
  std::string_view name;
  target_kind kind;
  bool tls;
  std::uint16_t port;
};

constexpr std::array<broker_scheme, 6> broker_schemes{{
    {"amqp", target_kind::rabbitmq, false, 5672},
    {"amqps", target_kind::rabbitmq, true, 5671},
    {"kafka", target_kind::kafka, false, 9092},
    {"kafkas", target_kind::kafka, true, 9093},
    {"sqs", target_kind::sqs, true, 443},
    {"sqs+http", target_kind::sqs, false, 80},
}};

const broker_scheme* broker_scheme_of(std::string_view text) {
  const auto end = text.substr(0, 16).find("://");
  if (end == std::string_view::npos)
    return nullptr;
  const auto* found =
      std::ranges::find_if(broker_schemes, [&](const broker_scheme& each) {
        return std::ranges::equal(text.substr(0, end), each.name, {},
                                  ascii_lower);
      });
  return found == broker_schemes.end() ? nullptr : found;
}

std::variant<url, url_fault> parse_server(const broker_scheme& scheme,
                                          std::string_view authority,
                                          std::string_view path) {
  auto parsed = parse_url("http://" + std::string{authority}.append(path));
  if (auto* server = std::get_if<url>(&parsed)) {
    server->tls = scheme.tls;
    server->broker = true;
    if (authority.ends_with(']') || authority.find(':') == std::string::npos)
      server->port = scheme.port;
  }
  return parsed;
}

} // namespace

target_kind kind_of_url(std::string_view text) {
  const auto* scheme = broker_scheme_of(text);
  return scheme ? scheme->kind : target_kind::http;
}

std::variant<destination_url, url_fault>
parse_destination(std::string_view text) {
  const auto* scheme = broker_scheme_of(text);
  if (!scheme) {
    auto parsed = parse_url(text);
    if (auto* server = std::get_if<url>(&parsed))
      return destination_url{target_kind::http, {std::move(*server)}};
    auto error = std::get<url_fault>(std::move(parsed));
    if (error.what.starts_with("the scheme must be"))
      error.what += ", or that of a broker: amqp, amqps, kafka, kafkas, sqs";
    return error;
  }
  text.remove_prefix(scheme->name.size() + 3);
  const auto path = text.substr(std::min(text.find('/'), text.size()));
  auto hosts = text.substr(0, text.size() - path.size());
  if (text.find('@') != std::string_view::npos)
    return url_fault{"has an @ that does not end user:password@ (in a key or "
                     "password, / ? and # must be percent-encoded)"};
  if (text.find('?') != std::string_view::npos)
    return url_fault{"a broker's URL has no query; settings go in `target`"};
  destination_url out{scheme->kind, {}};
  for (bool more = true; more;) {
    const auto comma = hosts.find(',');
    more = comma != std::string_view::npos;
    if (more && scheme->kind != target_kind::kafka)
      return url_fault{"only a Kafka URL can have several hosts"};
    if (out.servers.size() == max_bootstrap_servers)
      return url_fault{"a Kafka URL can have at most 8 hosts"};
    auto server = parse_server(*scheme, hosts.substr(0, comma), path);
    if (auto* error = std::get_if<url_fault>(&server))
      return std::move(*error);
    out.servers.push_back(std::get<url>(std::move(server)));
    hosts.remove_prefix(more ? comma + 1 : 0);
  }
  return out;
}

bool same_origin(std::string_view first, std::string_view second) {
  const auto one = parse_url(first);
  const auto other = parse_url(second);
  const auto* a = std::get_if<url>(&one);
  const auto* b = std::get_if<url>(&other);
  return a && b && a->tls == b->tls && a->host == b->host && a->port == b->port;
}

std::string with_sqs_scheme(const std::string& text) {
  if (text.starts_with("https://"))
    return "sqs" + text.substr(text.find(':'));
  return text.starts_with("http://") ? "sqs+" + text : text;
}

std::string origin_of(std::string_view text) {
  const auto parsed = parse_destination(text);
  const auto* where = std::get_if<destination_url>(&parsed);
  if (!where)
    return "";
  if (where->kind != target_kind::http)
    return std::string{text.substr(0, text.find('/', text.find("//") + 2))};
  const auto& server = where->servers.front();
  return (server.tls ? "https://" : "http://") + server.authority();
}

std::optional<amqp_path> parse_amqp_path(const url& broker) {
  const auto path = std::string_view{broker.target}.substr(1);
  if (path.empty() || path == "/")
    return amqp_path{"/", {}};
  const auto slash = path.find('/');
  const auto rest = slash == std::string_view::npos ? std::string_view{}
                                                    : path.substr(slash + 1);
  auto vhost = percent_decode(path.substr(0, slash));
  auto exchange = percent_decode(rest);
  if (slash == 0 || rest.find('/') != std::string_view::npos || !vhost
      || !exchange || vhost->size() > 255 || exchange->size() > 255)
    return std::nullopt;
  return amqp_path{*std::move(vhost), *std::move(exchange)};
}

std::string member_or(const target_members& members, std::string_view name,
                      std::string_view fallback) {
  const auto found = members.find(name);
  return found == members.end() ? std::string{fallback} : found->second;
}

} // namespace postrider
