#include "net/client/token_answer.hpp"

#include "core/crypto/base64.hpp"
#include "core/http/header.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace postrider::net::client {

namespace {

using namespace std::chrono_literals;

// Where the server does not say.
constexpr std::chrono::seconds usual_life{300};
constexpr std::chrono::seconds longest_life{24h};
constexpr std::size_t longest_token = 16 * 1024;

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

} // namespace

http_request token_question(const token_source& of) {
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
  out.headers.add("content-type", "application/x-www-form-urlencoded");
  out.headers.add("accept", "application/json");
  if (of.in_body) {
    add("client_id", of.client_id);
    add("client_secret", of.client_secret);
  } else {
    out.headers.add("authorization",
                    "Basic "
                        + encode_base64(form_encoded(of.client_id) + ":"
                                        + form_encoded(of.client_secret)));
  }
  out.body = std::make_shared<const std::string>(std::move(form));
  out.connect_timeout = 3s;
  out.timeout = 5s;
  out.whole_answer = true;
  return out;
}

std::variant<access_token, std::string>
read_token(const attempt_result& result) {
  if (!result.status)
    return "no response from the token server: "
           + std::string{to_string(result.error)};
  if (*result.status != 200)
    return "the token server returned " + std::to_string(*result.status);
  const auto answer =
      nlohmann::json::parse(result.body_excerpt, nullptr, false);
  const auto text = answer.is_object()
                        ? answer.value("access_token", nlohmann::json{})
                        : nlohmann::json{};
  if (!text.is_string())
    return "the token response has no access_token";
  access_token out{text.get<std::string>(), usual_life};
  if (out.text.empty() || out.text.size() > longest_token
      || !std::ranges::all_of(out.text,
                              [](char c) { return c > ' ' && c <= '~'; }))
    return "the token server's access_token is not a valid header value";
  const auto type = answer.value("token_type", nlohmann::json{});
  if (type.is_string() && !same_header_name(type.get<std::string>(), "bearer"))
    return "the token server's token_type is not Bearer";
  const auto lasts = answer.value("expires_in", nlohmann::json{});
  if (lasts.is_number())
    out.lasts = std::chrono::seconds{static_cast<std::int64_t>(std::clamp(
        lasts.get<double>(), 0.0, static_cast<double>(longest_life.count())))};
  return out;
}

} // namespace postrider::net::client
