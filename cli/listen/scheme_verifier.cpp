#include "cli/listen/scheme_verifier.hpp"

#include "cli/client/failure.hpp"
#include "sources/webhook/described_signature.hpp"
#include "sources/webhook/verify.hpp"

namespace postrider::app {

std::function<bool(const net::server_request&)>
scheme_verifier(const std::string& signature, const std::string& secret) {
  const auto read =
      webhook::parse_incoming_scheme(canonical_signature(signature));
  if (const auto* error = std::get_if<std::string>(&read))
    throw failure{exit_usage, "--signature " + *error};
  const webhook::settings source{.scheme = std::get<signature_scheme>(read)};
  if (const auto error = source.scheme.key_error(secret))
    throw failure{exit_usage, "--secret-file: the secret " + *error};
  return [source, secret](const net::server_request& in) {
    const auto now = std::chrono::floor<std::chrono::seconds>(
        std::chrono::system_clock::now());
    return !webhook::verify(source, {&secret, 1},
                            {in.target, in.headers, in.body, in.method}, now);
  };
}

} // namespace postrider::app
