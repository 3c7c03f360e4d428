#include "store/pg/hosts.hpp"

#include "store/error.hpp"
#include "store/pg/exchange.hpp"

#include <algorithm>
#include <charconv>
#include <libpq-fe.h>
#include <memory>

namespace postrider::store {

namespace {

int parts(const std::string& list) {
  return static_cast<int>(std::count(list.begin(), list.end(), ',')) + 1;
}

std::vector<std::string> split(const std::string& list) {
  std::vector<std::string> out{""};
  for (const char c : list)
    if (c == ',')
      out.emplace_back();
    else
      out.back() += c;
  return out;
}

std::string value_of(const settings_map& settings, const char* key) {
  const auto found = settings.find(key);
  return found == settings.end() ? "" : found->second;
}

bool is_socket(const std::string& host) {
  return host.empty() || host.front() == '/' || host.front() == '@';
}

/// Environment files often keep the quotes around a value.
std::string without_quotes(const std::string& url) {
  const bool quoted = url.size() > 2 && url.front() == url.back()
                      && (url.front() == '"' || url.front() == '\'');
  return quoted ? url.substr(1, url.size() - 2) : url;
}

/// libpq's own message can quote the password.
std::string url_error(const std::string& url, std::string_view libpq) {
  constexpr std::string_view unknown = "invalid URI query parameter: ";
  // An unescaped `?` in a password would start the query.
  if (libpq.starts_with(unknown) && url.find('@', url.find('?')) == url.npos)
    return "libpq has no parameter "
           + one_line(std::string{libpq.substr(unknown.size())}.c_str());
  if (libpq.starts_with("invalid percent-encoded"))
    return "a % must be written as %25";
  const auto scheme = url.substr(0, url.find("://"));
  if (scheme != url && scheme != "postgresql" && scheme != "postgres")
    return "it must start with postgresql://";
  return "expected postgresql://user@host/database, with special characters "
         "percent-encoded, or `host=… dbname=…`";
}

} // namespace

settings_map connection_settings(const std::string& url,
                                 const std::string& name) {
  const auto text = without_quotes(url);
  char* fault = nullptr;
  const std::unique_ptr<PQconninfoOption, void (*)(PQconninfoOption*)> given{
      PQconninfoParse(text.c_str(), &fault), &PQconninfoFree};
  const std::string reason = fault == nullptr ? "" : fault;
  PQfreemem(fault);
  if (!given)
    throw error{error::kind::broken,
                "invalid database URL: " + url_error(text, reason)};
  settings_map out{
      {"connect_timeout", "5"},      {"keepalives_idle", "5"},
      {"keepalives_interval", "2"},  {"keepalives_count", "3"},
      {"tcp_user_timeout", "10000"}, {"fallback_application_name", name}};
  for (const auto* option = given.get(); option->keyword != nullptr; ++option)
    if (option->val != nullptr)
      out[option->keyword] = option->val;
  out["client_encoding"] = "UTF8";
  if (count_hosts(out) > 1)
    out.emplace("target_session_attrs", "read-write");
  return out;
}

std::vector<std::uint16_t> database_ports(const std::string& url) {
  std::vector<std::uint16_t> out;
  settings_map settings;
  try {
    settings = connection_settings(url, "postrider");
  } catch (const error&) {
    return out; // whoever connects says so
  }
  const auto addresses = value_of(settings, "hostaddr");
  const auto hosts =
      split(addresses.empty() ? value_of(settings, "host") : addresses);
  const auto ports = split(value_of(settings, "port"));
  for (std::size_t i = 0; i < hosts.size(); ++i) {
    const auto& text = ports.size() > i ? ports[i] : ports.front();
    std::uint16_t port = 5432;
    std::from_chars(text.data(), text.data() + text.size(), port);
    if (!is_socket(hosts[i]))
      out.push_back(port);
  }
  return out;
}

int count_hosts(const settings_map& settings) {
  int out = 1;
  for (const char* list : {"host", "hostaddr"})
    if (const auto found = settings.find(list); found != settings.end())
      out = std::max(out, parts(found->second));
  return out;
}

settings_map with_host(settings_map settings, int index) {
  const int hosts = count_hosts(settings);
  // One port may stand for all hosts. libpq reports any other mismatch.
  for (const char* list : {"host", "hostaddr", "port"})
    if (const auto found = settings.find(list);
        found != settings.end() && parts(found->second) == hosts)
      found->second = split(found->second).at(static_cast<std::size_t>(index));
  return settings;
}

} // namespace postrider::store
