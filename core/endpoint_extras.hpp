#pragma once

#include "core/crypto/ca_bundle.hpp"
#include "core/crypto/client_identity.hpp"
#include "core/crypto/ed25519.hpp"
#include "core/crypto/signature_scheme.hpp"
#include "core/http/url.hpp"

#include <memory>
#include <string>
#include <vector>

namespace postrider {

/// How a token is got from a token server (OAuth2, client credentials).
struct token_source {
  url server;
  std::string client_id;
  std::string client_secret; ///< never log it
  std::string scope;         ///< may be empty
  std::string audience;      ///< may be empty
  bool in_body = false; ///< the client's name and secret; else as HTTP Basic
  std::string id;       ///< the same for those who may share a token
};

/// What most endpoints don't have: other signatures than `v1`, and credentials
/// of ours that their receivers ask for.
struct endpoint_extras {
  signature_scheme scheme;
  std::vector<ed25519_key> asymmetric; ///< for `v1a`, newest first
  std::string authorization;           ///< the header's value; may be empty
  std::shared_ptr<const token_source> token;
  std::shared_ptr<const client_identity> identity;
  std::shared_ptr<const ca_bundle> authorities;
};

} // namespace postrider
