#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

struct evp_pkey_st;

namespace postrider {

/// A private key of the Standard Webhooks scheme `v1a`. Cheap to copy, safe to
/// share.
class ed25519_key {
public:
  /// One that nobody has had before.
  static ed25519_key make();
  /// From its seed of 32 raw bytes.
  static std::optional<ed25519_key> from_seed(std::string_view seed);
  /// Reads `whsk_` and base64 of the seed, with or without the public key
  /// behind it. Nothing when the text is no such key.
  static std::optional<ed25519_key> parse(std::string_view text);

  /// The raw seed. Never log it.
  const std::string& seed() const noexcept { return seed_; }
  /// `whpk_` and base64: what receivers verify with.
  const std::string& public_text() const noexcept { return public_text_; }

  /// `v1a,` and the base64 of the signature over `id.timestamp.body`.
  std::string sign(std::string_view id, std::chrono::sys_seconds timestamp,
                   std::string_view body) const;

  /// From `when` on it signs no more.
  void expire(std::chrono::sys_seconds when) noexcept { expires_at_ = when; }
  bool live(std::chrono::sys_seconds now) const noexcept {
    return now < expires_at_;
  }

private:
  std::shared_ptr<evp_pkey_st> key_;
  std::string seed_;
  std::string public_text_;
  std::chrono::sys_seconds expires_at_ = std::chrono::sys_seconds::max();
};

/// Whether any `v1a` entry of `signature` was made by the owner of this key
/// (`whpk_…`), whatever its age.
bool verify_ed25519(std::string_view public_text, std::string_view id,
                    std::string_view timestamp, std::string_view signature,
                    std::string_view body);

} // namespace postrider
