#include "net/client/tls/tls_groups.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

namespace postrider::net::client {

namespace {

/// OpenSSL reports only a peer's groups, so `server` reads our ClientHello in
/// memory. Empty on failure.
std::vector<int> offered_groups(SSL* client, SSL* server) {
  BIO* near = nullptr;
  BIO* far = nullptr;
  if (BIO_new_bio_pair(&near, 0, &far, 0) != 1)
    return {};
  SSL_set_bio(client, near, near);
  SSL_set_bio(server, far, far);
  SSL_connect(client);
  SSL_accept(server); // fails after parsing: it has no certificate
  std::vector<int> groups(static_cast<std::size_t>(
      SSL_ctrl(server, SSL_CTRL_GET_GROUPS, 0, nullptr)));
  SSL_ctrl(server, SSL_CTRL_GET_GROUPS, 0, groups.data());
  return groups;
}

std::string reordered_groups(SSL_CTX* context) {
  using owned = std::unique_ptr<SSL, decltype(&SSL_free)>;
  const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> accepting{
      SSL_CTX_new(TLS_server_method()), SSL_CTX_free};
  const owned client{SSL_new(context), SSL_free};
  const owned server{SSL_new(accepting.get()), SSL_free};
  if (!client || !server)
    return {};
  auto groups = offered_groups(client.get(), server.get());
  if (groups.empty()
      || (groups.front() != NID_secp384r1 && groups.front() != NID_secp521r1))
    return {};
  auto fast = std::find(groups.begin(), groups.end(), NID_X25519);
  if (fast == groups.end())
    fast = std::find(groups.begin(), groups.end(), NID_X9_62_prime256v1);
  if (fast == groups.end())
    return {};
  std::rotate(groups.begin(), fast, fast + 1);
  std::string list;
  for (const int group : groups) {
    const char* name = SSL_group_to_name(client.get(), group);
    if (!name)
      return {};
    list.append(list.empty() ? "" : ":").append(name);
  }
  return list;
}

} // namespace

void prefer_fast_group(ssl_ctx_st* context) {
  if (auto list = reordered_groups(context); !list.empty())
    SSL_CTX_ctrl(context, SSL_CTRL_SET_GROUPS_LIST, 0, list.data());
  ERR_clear_error();
}

} // namespace postrider::net::client
