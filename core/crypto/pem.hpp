#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

struct x509_st;
struct evp_pkey_st;

/// Certificates and private keys in PEM format. Byte order marks, CRLF,
/// indentation and text between the blocks are ignored.
namespace postrider::pem {

struct deleter {
  void operator()(x509_st* certificate) const;
  void operator()(evp_pkey_st* key) const;
};
using certificate_ptr = std::unique_ptr<x509_st, deleter>;
using key_ptr = std::unique_ptr<evp_pkey_st, deleter>;

/// Empty if there are no certificates or any is damaged.
std::vector<certificate_ptr> read_chain(std::string_view text);
std::string write_chain(const std::vector<certificate_ptr>& chain);
/// Null if there is no unencrypted private key.
key_ptr read_key(std::string_view text);

// Each returns why TLS cannot use the input, worded to follow the file's name.
std::optional<std::string> chain_error(std::string_view chain);
std::optional<std::string> key_error(std::string_view key);
/// The subject of the message is the key.
std::optional<std::string> pair_error(std::string_view chain,
                                      std::string_view key);
/// Checks the validity period of the first certificate, if there is one.
std::optional<std::string>
validity_error(std::string_view chain,
               std::chrono::system_clock::time_point now);

} // namespace postrider::pem
