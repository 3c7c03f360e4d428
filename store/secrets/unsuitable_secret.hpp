#pragma once

#include "store/error.hpp"

#include <string>

namespace postrider::store {

/// A new `signature` cannot use the stored secret. It has a SQLSTATE so that it
/// is not taken for a version conflict.
class unsuitable_secret : public error {
public:
  /// `why` is from `signature_scheme::key_error`.
  explicit unsuitable_secret(const std::string& why)
      : error{kind::conflict, "the current secret " + why + "; rotate it first",
              error_class::other, remedy::refuse, "55000"} {}
};

} // namespace postrider::store
