#pragma once

#include "core/endpoint_extras.hpp"
#include "core/grant.hpp"
#include "net/http_client.hpp"
#include "targets/kafka/connections.hpp"

#include <chrono>
#include <future>
#include <memory>
#include <string>

namespace postrider::targets::kafka {

/// Whether `auth` logs in by SASL/OAUTHBEARER.
bool uses_bearer_token(const auth_members& auth);

/// Keeps a librdkafka handle supplied with a token: the one in `auth`, one from
/// its token server, or one from a grant's file. Does nothing for other kinds
/// of `auth`. For one thread.
class bearer_login {
public:
  /// `token_file` is that of the grant, if `auth` asks for one. `extras`
  /// may be null; its CAs are also trusted for the token server.
  bearer_login(const auth_members& auth, std::string token_file,
               const net::http_client_options& network,
               const endpoint_extras* extras);

  /// Call it often; it never waits. Why there is no token goes to `state`.
  void renew(rd_kafka_t* handle, connections& state);

private:
  using clock = std::chrono::steady_clock;

  void renew_from_server(rd_kafka_t* handle, connections& state);
  void install(rd_kafka_t* handle, connections& state, const std::string& token,
               std::chrono::seconds life);
  void fail(connections& state, std::string why);

  std::string token_;
  std::string token_file_;
  std::shared_ptr<const token_source> server_;
  std::shared_ptr<const ca_bundle> authorities_;
  std::unique_ptr<net::http_client> client_;
  std::future<attempt_result> response_;
  clock::time_point renew_at_;
  clock::time_point valid_until_;
};

} // namespace postrider::targets::kafka
