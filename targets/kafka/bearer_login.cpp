#include "targets/kafka/bearer_login.hpp"

#include "net/client/oauth/token_answer.hpp"
#include "targets/identity_file.hpp"

#include <array>
#include <utility>

namespace postrider::targets::kafka {

namespace {

using namespace std::chrono_literals;

/// Also how often a token file is read.
constexpr auto min_renewal_interval = 1s;
/// For a token whose expiry only the broker knows.
constexpr std::chrono::seconds assumed_token_life = 1h;

} // namespace

bool uses_bearer_token(const auth_members& auth) {
  const auto type = member_or(auth, "type");
  return type == "bearer" || type == "oauth2" || type == "grant";
}

bearer_login::bearer_login(const auth_members& auth, std::string token_file,
                           const net::http_client_options& network,
                           const endpoint_extras* extras)
    : token_{member_or(auth, "token")}, token_file_{std::move(token_file)} {
  if (!uses_bearer_token(auth))
    renew_at_ = clock::time_point::max();
  if (member_or(auth, "type") != "oauth2")
    return;
  endpoint_extras parsed;
  use_auth(auth, "", parsed);
  server_ = parsed.token;
  authorities_ = extras ? extras->authorities : nullptr;
  client_ = std::make_unique<net::http_client>(network);
}

void bearer_login::renew(rd_kafka_t* handle, connections& state) {
  if (clock::now() < renew_at_)
    return;
  if (server_)
    return renew_from_server(handle, state);
  try {
    install(handle, state,
            token_file_.empty()
                ? token_
                : read_identity_token("token_file", token_file_),
            assumed_token_life);
  } catch (const input_error& error) {
    fail(state, error.what());
  }
  renew_at_ = clock::now() + min_renewal_interval;
}

void bearer_login::renew_from_server(rd_kafka_t* handle, connections& state) {
  if (!response_.valid()) {
    if (valid_until_ == clock::time_point{} && !state.recent_error())
      state.note_login_error("no response from the token server");
    auto request =
        net::client::token_question(*server_, "postrider", authorities_);
    request.target.broker = true;
    const auto promise = std::make_shared<std::promise<attempt_result>>();
    response_ = promise->get_future();
    client_->send(std::move(request), [promise](attempt_result result) {
      promise->set_value(std::move(result));
    });
  }
  if (response_.wait_for(0s) != std::future_status::ready)
    return;
  const auto result = net::client::read_token(response_.get(), *server_);
  renew_at_ = clock::now() + min_renewal_interval;
  if (const auto* token = std::get_if<net::client::access_token>(&result))
    install(handle, state, token->text, token->lasts);
  else
    fail(state, std::get<std::string>(result));
}

void bearer_login::install(rd_kafka_t* handle, connections& state,
                           const std::string& token,
                           std::chrono::seconds life) {
  using std::chrono::milliseconds;
  const auto expiry = std::chrono::floor<milliseconds>(
      (std::chrono::system_clock::now() + life).time_since_epoch());
  std::array<char, 512> error{}; // not shown: it may quote the token
  if (rd_kafka_oauthbearer_set_token(handle, token.c_str(), expiry.count(),
                                     "postrider", nullptr, 0, error.data(),
                                     error.size())
      != RD_KAFKA_RESP_ERR_NO_ERROR)
    return fail(state, "the token has expired or is not valid in OAUTHBEARER");
  state.note_login_error({});
  valid_until_ = clock::now() + life;
  renew_at_ = std::max(renew_at_, clock::now() + milliseconds{life} / 2);
}

void bearer_login::fail(connections& state, std::string why) {
  if (clock::now() >= valid_until_)
    state.note_login_error(std::move(why));
}

} // namespace postrider::targets::kafka
