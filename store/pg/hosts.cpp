#include "store/pg/hosts.hpp"

#include "store/error.hpp"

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

} // namespace

settings_map connection_settings(const std::string& url,
                                 const std::string& name) {
  char* fault = nullptr;
  const std::unique_ptr<PQconninfoOption, void (*)(PQconninfoOption*)> given{
      PQconninfoParse(url.c_str(), &fault), &PQconninfoFree};
  PQfreemem(fault);
  if (!given)
    throw error{error::kind::broken,
                "invalid database URL: expected "
                "postgresql://user@host/database or `host=… dbname=…`"};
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

settings_map rotated(settings_map settings) {
  // One port may stand for all hosts; then there is nothing to turn.
  for (const char* list : {"host", "hostaddr", "port"}) {
    const auto found = settings.find(list);
    if (found == settings.end())
      continue;
    auto& text = found->second;
    const auto comma = text.find(',');
    if (comma != std::string::npos)
      text = text.substr(comma + 1) + "," + text.substr(0, comma);
  }
  return settings;
}

} // namespace postrider::store
