#include "net/client/oauth/token_answer.hpp"

#include "core/crypto/base64.hpp"
#include "core/http/header.hpp"
#include "core/http/percent_encoding.hpp"
#include "core/text_encoding.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <charconv>
#include <map>

namespace postrider::net::client {

namespace {

using namespace std::chrono_literals;

// Where the server does not say.
constexpr std::chrono::seconds usual_life{300};
constexpr std::chrono::seconds longest_life{24h};
constexpr std::size_t longest_token = 48 * 1024;

bool is_plain(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z')
         || (c >= 'A' && c <= 'Z') || c == '-' || c == '.' || c == '_'
         || c == '~';
}

std::string form_encoded(std::string_view text) {
  std::string out;
  for (const char c : text)
    if (is_plain(c))
      out += c;
    else
      out += '%' + encode_hex({&c, 1});
  return out;
}

std::string basic_credentials(const token_source& of) {
  return encode_base64(form_encoded(of.client_id) + ":"
                       + form_encoded(of.client_secret));
}

using token_fields = std::map<std::string, std::string, std::less<>>;

/// Reads JSON or a form, whatever the Content-Type claims.
token_fields read_token_fields(std::string_view body) {
  token_fields out;
  const auto json = nlohmann::json::parse(body, nullptr, false);
  if (json.is_object()) {
    for (const auto& [name, value] : json.items())
      if (value.is_string())
        out[name] = value.get<std::string>();
      else if (value.is_number() && name == "expires_in")
        out[name] = value.dump();
    return out;
  }
  if (body.starts_with('{') || body.starts_with('<'))
    return out;
  while (!body.empty()) {
    const auto pair = body.substr(0, body.find('&'));
    body.remove_prefix(std::min(pair.size() + 1, body.size()));
    if (const auto equals = pair.find('='); equals != std::string_view::npos)
      out.emplace(pair.substr(0, equals),
                  percent_decode(pair.substr(equals + 1)).value_or(""));
  }
  return out;
}

/// Adds only a short error code: free text may repeat the credentials.
std::string token_error(int status, const std::string& code,
                        const token_source& of) {
  auto out = "the token server returned " + std::to_string(status);
  // A test secret such as "s" or "client" occurs in these by coincidence.
  for (const auto* standard :
       {"invalid_request", "invalid_client", "invalid_grant", "invalid_scope",
        "unauthorized_client", "unsupported_grant_type"})
    if (code == standard)
      return out.append(" (").append(code).append(")");
  if (!code.empty() && code.size() <= 64 && std::ranges::all_of(code, is_plain)
      && code.find(of.client_secret) == std::string::npos
      && code.find(basic_credentials(of).substr(0, 8)) == std::string::npos)
    out.append(" (").append(code).append(")");
  return out;
}

bool is_bearer_type(std::string_view type) {
  return type.empty() || same_header_name(type, "bearer")
         || same_header_name(type, "bearertoken")
         || same_header_name(type, "jwt");
}

/// Servers send 0 or -1 for a token that does not expire.
std::chrono::seconds token_lifetime(std::string_view expires_in) {
  double count = 0;
  const auto* end = expires_in.data() + expires_in.size();
  if (std::from_chars(expires_in.data(), end, count).ptr == end && count > 0)
    return std::chrono::seconds{static_cast<std::int64_t>(
        std::min(count, static_cast<double>(longest_life.count())))};
  return usual_life;
}

} // namespace

http_request token_question(const token_source& of, std::string_view user_agent,
                            std::shared_ptr<const ca_bundle> authorities) {
  std::string form = "grant_type=client_credentials";
  const auto add = [&](std::string_view name, const std::string& value) {
    if (!value.empty())
      form.append(1, '&').append(name).append(1, '=').append(
          form_encoded(value));
  };
  add("scope", of.scope);
  add("audience", of.audience);
  http_request out;
  out.target = of.server;
  if (authorities) {
    auto extras = std::make_shared<endpoint_extras>();
    extras->authorities = std::move(authorities);
    out.extras = std::move(extras);
  }
  out.headers.add("content-type", "application/x-www-form-urlencoded");
  out.headers.add("accept", "application/json");
  if (!user_agent.empty())
    out.headers.add("user-agent", user_agent);
  if (of.in_body) {
    add("client_id", of.client_id);
    add("client_secret", of.client_secret);
  } else {
    out.headers.add("authorization", "Basic " + basic_credentials(of));
  }
  out.body = std::make_shared<const std::string>(std::move(form));
  out.connect_timeout = 3s;
  out.timeout = 5s;
  out.whole_answer = true;
  out.text_response = true;
  return out;
}

std::variant<access_token, std::string> read_token(const attempt_result& result,
                                                   const token_source& of) {
  if (!result.status)
    return "no response from the token server: "
           + std::string{to_string(result.error)}
           + (result.detail.empty() ? "" : " (" + result.detail + ")");
  const auto body = trim_pasted(result.body_excerpt);
  auto fields = read_token_fields(body);
  const auto& token = fields["access_token"];
  const auto& error = fields["error"];
  if (*result.status / 100 != 2 || (token.empty() && !error.empty()))
    return token_error(*result.status, error, of);
  // JSON that parses is complete; a form may end within its token.
  if (result.body_truncated && (token.empty() || !body.starts_with('{')))
    return "the token response is incomplete or larger than 64 KiB";
  if (token.empty())
    return body.starts_with('<') ? "the token response is HTML or XML, not JSON"
                                 : "the token response has no access_token";
  if (token.size() > longest_token)
    return "the token server's access_token is longer than 48 KiB";
  if (!std::ranges::all_of(token, [](char c) { return c > ' ' && c <= '~'; }))
    return "the token server's access_token is not a valid header value";
  if (!is_bearer_type(trim_pasted(fields["token_type"])))
    return "the token server's token_type is not Bearer";
  return access_token{token, token_lifetime(trim_pasted(fields["expires_in"]))};
}

} // namespace postrider::net::client
