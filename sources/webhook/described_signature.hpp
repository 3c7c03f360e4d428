#pragma once

#include "core/crypto/signature_scheme.hpp"
#include "sources/webhook/request.hpp"

// Reads requests whose signature is described as for an endpoint.
namespace postrider::webhook {

/// Like `parse_signature_scheme`, with `v1` as the first of `headers`. Rejects
/// a scheme whose signed values cannot be found in a request.
std::variant<signature_scheme, std::string>
parse_incoming_scheme(std::string_view text);

/// What a request says about its signature, not yet verified.
struct received_signature {
  const header_signature* how = nullptr;
  std::vector<std::string> macs = {};
  signature_values values = {}; ///< all but the URL
};

/// Reads the first of the scheme's signatures whose header the request has. The
/// others are ignored, so that the id and time are those that get verified.
std::optional<received_signature> read_signature(const signature_scheme& scheme,
                                                 const request& in);

} // namespace postrider::webhook
