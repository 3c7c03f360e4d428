#include "targets/kafka/settings.hpp"

#include "targets/kafka/bearer_login.hpp"

#include <openssl/x509.h>

#include <algorithm>
#include <tuple>

namespace postrider::targets::kafka {

namespace {

bool same_networks(const std::vector<ip_network>& a,
                   const std::vector<ip_network>& b) {
  return std::ranges::equal(a, b, [](const auto& x, const auto& y) {
    return x.base == y.base && x.prefix == y.prefix;
  });
}

bool same_node_settings(const node_settings& a, const node_settings& b) {
  // A reload may have changed the contents of the CA file.
  if (a.reloaded || b.reloaded)
    return a.options == b.options;
  const auto& x = a.options->guard;
  const auto& y = b.options->guard;
  return a.options->ca_file == b.options->ca_file
         && same_networks(x.brokers, y.brokers) && same_networks(x.deny, y.deny)
         && std::tie(x.ports, x.listeners, x.databases)
                == std::tie(y.ports, y.listeners, y.databases);
}

bool same_server(const url& a, const url& b) {
  return std::tie(a.host, a.port, a.tls) == std::tie(b.host, b.port, b.tls);
}

const client_identity* identity_of(const endpoint& to) {
  return to.extras ? to.extras->identity.get() : nullptr;
}

std::string_view own_ca_of(const endpoint_extras* extras) {
  return extras && extras->authorities ? extras->authorities->pem
                                       : std::string_view{};
}

bool same_identity(const client_identity* a, const client_identity* b) {
  return a && b ? a->certificate == b->certificate && a->key == b->key : a == b;
}

std::string bootstrap_list(const std::vector<url>& servers) {
  std::string out;
  for (const auto& server : servers) {
    const bool v6 = server.host.find(':') != std::string::npos;
    out.append(out.empty() ? "" : ",")
        .append(v6 ? "[" + server.host + "]" : server.host)
        .append(":" + std::to_string(server.port));
  }
  return out;
}

} // namespace

bool node_settings::is_outdated() const {
  const auto worker = loop.lock();
  return !worker || worker->options() != options;
}

std::string sasl_mechanism(const broker_settings& settings) {
  return member_or(settings.target, "sasl_mechanism",
                   uses_bearer_token(settings.auth) ? "OAUTHBEARER" : "PLAIN");
}

bool producer_settings::can_share_with(const producer_settings& other) const {
  const auto& mine = *to->broker;
  const auto& theirs = *other.to->broker;
  return timeout == other.timeout && connect_timeout == other.connect_timeout
         && std::ranges::equal(mine.servers, theirs.servers, same_server)
         && mine.auth == theirs.auth && token_file == other.token_file
         && sasl_mechanism(mine) == sasl_mechanism(theirs)
         && same_identity(identity_of(*to), identity_of(*other.to))
         && own_ca_of(to->extras.get()) == own_ca_of(other.to->extras.get())
         && same_node_settings(node, other.node);
}

property_list producer_settings::properties() const {
  using namespace std::chrono_literals;
  const auto in_range = [](std::chrono::milliseconds time) {
    return std::to_string(
        std::clamp<std::chrono::milliseconds>(time, 1s, 15min).count());
  };
  property_list out{
      {"acks", "all"},
      {"enable.idempotence", "true"},
      {"partitioner", "murmur2_random"},
      {"linger.ms", "0"},
      {"batch.size", "131072"},
      // The broker's limit decides which records are too large.
      {"message.max.bytes", std::to_string(max_topic_bytes)},
      {"receive.message.max.bytes", "16777216"},
      {"queue.buffering.max.messages", std::to_string(max_queued_records)},
      {"queue.buffering.max.kbytes", std::to_string(max_queued_bytes / 1024)},
      {"request.timeout.ms", in_range(timeout)},
      // The second half is for late acknowledgements.
      {"message.timeout.ms", in_range(2 * timeout)},
      {"socket.connection.setup.timeout.ms", in_range(connect_timeout)},
  };
  add_connection_properties(*to->broker, node.options->ca_file,
                            to->extras.get(), out);
  return out;
}

void add_connection_properties(const broker_settings& broker,
                               const std::string& ca_file,
                               const endpoint_extras* extras,
                               property_list& out) {
  const bool tls = broker.servers.front().tls;
  const bool sasl = !broker.auth.empty();
  const property_list common{
      {"client.id", "postrider"},
      {"bootstrap.servers", bootstrap_list(broker.servers)},
      {"security.protocol",
       std::string{sasl ? "sasl_" : ""} + (tls ? "ssl" : "plaintext")},
      {"allow.auto.create.topics", "false"},
      {"topic.metadata.propagation.max.ms", "0"},
      {"socket.nagle.disable", "true"},
      {"reconnect.backoff.max.ms", "1000"},
  };
  out.insert(out.end(), common.begin(), common.end());
  if (sasl)
    out.emplace_back("sasl.mechanism", sasl_mechanism(broker));
  if (sasl && !uses_bearer_token(broker.auth)) {
    out.emplace_back("sasl.username", member_or(broker.auth, "username"));
    out.emplace_back("sasl.password", member_or(broker.auth, "password"));
  }
  if (!tls)
    return;
  out.emplace_back("ssl.endpoint.identification.algorithm", "https");
  const auto own_ca = own_ca_of(extras);
  if (!own_ca.empty())
    out.emplace_back("ssl.ca.pem", own_ca);
  if (!ca_file.empty())
    out.emplace_back("ssl.ca.location", ca_file);
  else if (!own_ca.empty()) // `ssl.ca.pem` alone replaces the system's CAs
    out.emplace_back("ssl.ca.location", X509_get_default_cert_dir());
  if (const auto* identity = extras ? extras->identity.get() : nullptr) {
    out.emplace_back("ssl.certificate.pem", identity->certificate);
    out.emplace_back("ssl.key.pem", identity->key);
  }
}

} // namespace postrider::targets::kafka
