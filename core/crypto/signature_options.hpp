#pragma once

#include "core/crypto/header_signature.hpp"

#include <map>

namespace postrider {

/// One word of a signature scheme: `base64`, `header=X-A` or `value="a b"`.
struct signature_word {
  std::string_view name;  ///< with its `=`, if it has one
  std::string_view value; ///< without quotes
  bool has_bad_quotes = false;
};

/// The views point into `text`.
std::vector<signature_word> split_signature_words(std::string_view text);

/// Collects the words that describe one header, in any order. It keeps views of
/// them. Errors follow the name of the field `signature`.
class signature_options {
public:
  /// `defaults` are valid words that `add` can override.
  explicit signature_options(std::string_view defaults = {})
      : defaults_{defaults} {}

  std::optional<std::string> add(const signature_word& word);
  std::variant<header_signature, std::string> build() &&;

private:
  void add_defaults(std::string_view words);
  std::string_view get(std::string_view option) const;
  std::optional<std::string> read_patterns(header_signature& out) const;

  std::string_view defaults_;
  std::map<std::string_view, std::string_view> values_;
};

} // namespace postrider
