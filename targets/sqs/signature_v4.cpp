#include "targets/sqs/signature_v4.hpp"

#include "core/crypto/base64.hpp"
#include "core/crypto/hmac.hpp"
#include "core/crypto/signature.hpp"
#include "core/timestamp.hpp"

namespace postrider::targets::sqs {

namespace {

std::string keyed_hash(std::string_view key, std::string_view text) {
  const auto digest = hmac_sha256(key, text, {});
  return {digest.begin(), digest.end()};
}

} // namespace

std::string amz_date(std::chrono::sys_seconds time) {
  auto text = format_time(time);
  text.erase(text.find('.'));
  std::erase_if(text, [](char c) { return c == '-' || c == ':'; });
  return text + 'Z';
}

std::string sign_post(const signing_scope& scope,
                      const std::vector<header>& headers, std::string_view body,
                      std::chrono::sys_seconds time) {
  std::string request = "POST\n/\n\n";
  std::string names;
  for (const auto& [name, value] : headers) {
    request.append(name).append(":").append(value).append("\n");
    names.append(names.empty() ? "" : ";").append(name);
  }
  request += '\n' + names + '\n' + encode_hex(sha256(body));

  const auto date = amz_date(time);
  auto key = "AWS4" + scope.secret_access_key;
  std::string path;
  for (const auto& part : {date.substr(0, date.find('T')), scope.region,
                           scope.service, std::string{"aws4_request"}}) {
    key = keyed_hash(key, part);
    path.append(path.empty() ? "" : "/").append(part);
  }
  const std::string algorithm = "AWS4-HMAC-SHA256";
  const auto signature =
      keyed_hash(key, algorithm + '\n' + date + '\n' + path + '\n'
                          + encode_hex(sha256(request)));
  return algorithm + " Credential=" + scope.access_key_id + '/' + path
         + ", SignedHeaders=" + names + ", Signature=" + encode_hex(signature);
}

} // namespace postrider::targets::sqs
