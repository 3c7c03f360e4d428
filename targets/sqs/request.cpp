#include "targets/sqs/request.hpp"

#include "targets/sqs/queue.hpp"
#include "targets/sqs/signature_v4.hpp"

namespace postrider::targets::sqs {

net::http_request signed_request(const broker_settings& settings,
                                 const std::string& action, std::string json) {
  auto body = std::make_shared<const std::string>(std::move(json));
  auto server = settings.servers.front();
  server.target = "/";
  const auto now = std::chrono::floor<std::chrono::seconds>(
      std::chrono::system_clock::now());
  std::vector<header> fields{{"content-type", "application/x-amz-json-1.0"},
                             {"host", server.authority()},
                             {"x-amz-date", amz_date(now)}};
  if (auto token = member_or(settings.auth, "session_token"); !token.empty())
    fields.push_back({"x-amz-security-token", std::move(token)});
  fields.push_back({"x-amz-target", "AmazonSQS." + action});
  header_lines headers;
  for (const auto& [name, value] : fields)
    if (name != "host") // the client writes it
      headers.add(name, value);
  headers.add("authorization",
              sign_post({member_or(settings.auth, "access_key_id"),
                         member_or(settings.auth, "secret_access_key"),
                         region_of(settings), "sqs"},
                        fields, *body, now));
  return {.target = std::move(server),
          .headers = std::move(headers),
          .body = std::move(body)};
}

} // namespace postrider::targets::sqs
