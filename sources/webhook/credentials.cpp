#include "sources/webhook/credentials.hpp"

#include "core/crypto/base64.hpp"
#include "core/crypto/hmac.hpp"
#include "core/crypto/signature.hpp"
#include "sources/webhook/form.hpp"
#include "sources/webhook/header_values.hpp"

#include <algorithm>

namespace postrider::webhook {

namespace {

/// Empty if the header has another authentication scheme.
std::string_view after_scheme(std::string_view value, std::string_view scheme) {
  return same_header_name(take_until(value, ' '), scheme) ? trim(value) : "";
}

/// Each way to read the request's credentials; empty ones do not count.
std::vector<std::string> offered_credentials(const settings& source,
                                             const request& in) {
  if (source.from == provider::basic)
    return {decode_base64(after_scheme(in.find("authorization"), "basic"))
                .value_or("")};
  if (!source.token_parameter.empty()) {
    auto token = form_value(in.query(), source.token_parameter);
    // A base64 token that was pasted into a URL has unescaped plus signs.
    auto as_pasted = token;
    std::ranges::replace(as_pasted, ' ', '+');
    return {std::move(token), std::move(as_pasted)};
  }
  const auto value = in.find(source.signature_header);
  return {std::string{value}, std::string{after_scheme(value, "bearer")},
          std::string{after_scheme(value, "token")}};
}

} // namespace

bool is_one_of_secrets(std::string_view given,
                       std::span<const std::string> secrets) {
  return !given.empty()
         && std::ranges::any_of(
             secrets, [hash = sha256(given)](const std::string& secret) {
               return equal_in_constant_time(hash, sha256(secret));
             });
}

std::optional<rejection> check_credentials(const settings& source,
                                           std::span<const std::string> secrets,
                                           const request& in) {
  const auto offered = offered_credentials(source, in);
  for (const auto& one : offered)
    if (is_one_of_secrets(one, secrets))
      return std::nullopt;
  return offered.front().empty() ? rejection::missing_signature
                                 : rejection::bad_signature;
}

} // namespace postrider::webhook
