#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

namespace postrider {

/// A decimal number, exact: what PostgreSQL's `numeric` says of it holds here.
class decimal {
public:
  decimal() = default;
  /// `text` is a number as JSON writes it.
  explicit decimal(std::string_view text);

  /// Whether `numeric` can hold it as it was written.
  bool fits() const { return fits_; }
  bool is_whole() const;
  /// `step` is above 0 and has at most nine digits that count.
  bool is_multiple_of(const decimal& step) const;
  /// How many digits count: 3 of 0.0120.
  std::size_t digits() const { return digits_.size(); }
  bool is_positive() const { return !negative_ && !digits_.empty(); }
  /// The number of digits before the decimal point, if there are any.
  std::int64_t magnitude() const { return exponent_; }
  /// Its size as a `numeric`.
  std::size_t stored_bytes() const;

  friend std::strong_ordering operator<=>(const decimal& a, const decimal& b);
  friend bool operator==(const decimal& a, const decimal& b) {
    return std::is_eq(a <=> b);
  }

private:
  std::int64_t last_place() const;

  /// Without zeros at either end; 0 has none.
  std::string digits_;
  /// The value is 0.DIGITS times ten to this.
  std::int64_t exponent_ = 0;
  std::int64_t scale_ = 0; ///< digits written after the decimal point
  bool negative_ = false;
  bool fits_ = true;
};

} // namespace postrider
