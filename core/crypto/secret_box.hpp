#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace postrider {

/// Encrypts secrets at rest with AES-256-GCM, under one of several master
/// keys: the first one seals, each opens what it has sealed. A sealed text
/// starts with a format byte, the key's id (4 bytes of its SHA-256) and a
/// random 96-bit nonce; `context` (such as the endpoint's id) is authenticated
/// with it, so that a sealed secret can't be moved to another row.
class secret_box {
public:
  static constexpr std::size_t key_size = 32;
  static constexpr std::size_t most_keys = 8;

  /// `keys` are 32 raw bytes each, one after the other. Nothing for any other
  /// length, or for too many.
  static std::optional<secret_box> make(std::string_view keys);

  /// What every text begins with that was sealed with the first key.
  const std::string& label() const { return keys_.front().label; }
  /// The same of each key, the first one first.
  std::vector<std::string> labels() const;
  /// Whether the key that sealed this text is at hand.
  bool knows(std::string_view sealed) const { return find(sealed) != nullptr; }

  std::string seal(std::string_view plain, std::string_view context) const;
  /// Nothing when the text was sealed with a key that is not at hand or with
  /// another context, or was changed.
  std::optional<std::string> open(std::string_view sealed,
                                  std::string_view context) const;

private:
  struct master {
    std::string key;
    std::string label; ///< the format and the key's id
  };
  const master* find(std::string_view sealed) const;

  std::vector<master> keys_; ///< never empty
};

} // namespace postrider
