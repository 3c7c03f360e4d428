#include "targets/sqs/identity_keys.hpp"

#include "core/http/header_text.hpp"
#include "targets/identity_file.hpp"
#include "targets/sqs/request.hpp"

#include <utility>

namespace postrider::targets::sqs {

namespace {

/// `signer` is empty for a call that takes no signature.
void call_sts(net::http_client& loop, const node_identity& identity,
              const std::string& action, const auth_members& parameters,
              const auth_members& signer, keys_callback done) {
  auto form =
      "Action=" + action + "&Version=2011-06-15&RoleSessionName=postrider";
  for (const auto& [name, value] : parameters)
    if (!value.empty())
      form.append("&").append(name).append("=").append(
          percent_encode(value, " \"#%&+,/:;=?@"));
  auto server = std::get<url>(parse_url(identity.sts_url));
  server.broker = true;
  auto request = aws_request({std::move(server), identity.region, "sts",
                              "application/x-www-form-urlencoded"},
                             signer, std::move(form));
  request.timeout = std::chrono::seconds{5};
  request.whole_answer = true;
  loop.send(std::move(request),
            [action, done = std::move(done)](const attempt_result& response) {
              done(parse_sts_response(response, action));
            });
}

} // namespace

void fetch_keys(net::http_client& loop, const node_identity& identity,
                keys_callback done) {
  const auto assume_role = [&loop, identity,
                            done = std::move(done)](const aws_keys& base) {
    if (base.auth.empty() || identity.assumed_role.empty())
      return done(base);
    call_sts(loop, identity, "AssumeRole",
             {{"RoleArn", identity.assumed_role},
              {"ExternalId", identity.external_id}},
             base.auth, done);
  };
  const bool has_keys = !identity.credentials_file.empty();
  std::string text;
  try {
    text = has_keys ? read_identity_file("credentials_file",
                                         identity.credentials_file)
                    : read_identity_token("web_identity_token_file",
                                          identity.web_identity_token_file);
  } catch (const input_error& error) {
    return assume_role({{}, error.what()});
  }
  if (has_keys)
    return assume_role(parse_credentials_file(text, identity.profile));
  call_sts(
      loop, identity, "AssumeRoleWithWebIdentity",
      {{"RoleArn", identity.web_identity_role}, {"WebIdentityToken", text}}, {},
      assume_role);
}

} // namespace postrider::targets::sqs
