#include "core/schema/decimal.hpp"

#include <algorithm>
#include <charconv>

namespace postrider {

namespace {

// Of PostgreSQL's numeric.
constexpr std::int64_t most_whole_digits = 131'072;
constexpr std::int64_t most_fraction_digits = 16'383;

constexpr std::int64_t beyond = 1'000'000'000'000;

/// `1e<text>`; far away where it is beyond any use.
std::int64_t exponent_of(std::string_view text) {
  if (text.starts_with('+'))
    text.remove_prefix(1);
  std::int64_t out = 0;
  const auto [end, error] =
      std::from_chars(text.data(), text.data() + text.size(), out);
  if (error == std::errc::result_out_of_range)
    return text.starts_with('-') ? -beyond : beyond;
  return std::clamp(out, -beyond, beyond);
}

/// Ten to the `power`, by `modulus`, which is below 10^9.
std::uint64_t ten_to(std::int64_t power, std::uint64_t modulus) {
  std::uint64_t out = 1 % modulus;
  for (std::uint64_t base = 10 % modulus; power > 0; power /= 2) {
    if (power % 2 == 1)
      out = out * base % modulus;
    base = base * base % modulus;
  }
  return out;
}

} // namespace

decimal::decimal(std::string_view text) {
  const bool minus = text.starts_with('-');
  text.remove_prefix(minus ? 1 : 0);
  const auto mark = std::min(text.find_first_of("eE"), text.size());
  const auto power =
      mark < text.size() ? exponent_of(text.substr(mark + 1)) : 0;
  text = text.substr(0, mark);
  const auto point = std::min(text.find('.'), text.size());
  digits_ = text.substr(0, point);
  if (point < text.size())
    digits_ += text.substr(point + 1);
  const auto fraction = static_cast<std::int64_t>(digits_.size() - point);
  exponent_ = static_cast<std::int64_t>(point) + power;
  const auto first = digits_.find_first_not_of('0');
  if (first == digits_.npos) {
    digits_.clear();
    exponent_ = 0;
  } else {
    digits_.erase(digits_.find_last_not_of('0') + 1);
    digits_.erase(0, first);
    exponent_ -= static_cast<std::int64_t>(first);
    negative_ = minus;
  }
  scale_ = fraction - power;
  fits_ = exponent_ <= most_whole_digits && scale_ <= most_fraction_digits;
}

std::size_t decimal::stored_bytes() const {
  // Two bytes hold four digits. The shifts round down.
  const auto weight = (exponent_ - 1) >> 2;
  const auto groups = weight - (last_place() >> 2) + 1;
  const bool short_header = scale_ < 64 && weight < 64;
  return static_cast<std::size_t>((short_header ? 6 : 8) + 2 * groups);
}

std::int64_t decimal::last_place() const {
  return exponent_ - static_cast<std::int64_t>(digits_.size());
}

bool decimal::is_whole() const {
  return last_place() >= 0;
}

bool decimal::is_multiple_of(const decimal& step) const {
  if (digits_.empty())
    return true;
  // The last digit is not 0, so nothing coarser than its place divides it.
  const auto places = last_place() - step.last_place();
  if (places < 0)
    return false;
  std::uint64_t modulus = 0;
  for (const auto digit : step.digits_)
    modulus = modulus * 10 + static_cast<std::uint64_t>(digit - '0');
  std::uint64_t rest = 0;
  for (const auto digit : digits_)
    rest = (rest * 10 + static_cast<std::uint64_t>(digit - '0')) % modulus;
  return rest * ten_to(places, modulus) % modulus == 0;
}

std::strong_ordering operator<=>(const decimal& a, const decimal& b) {
  const auto sign = [](const decimal& of) {
    return of.digits_.empty() ? 0 : of.negative_ ? -1 : 1;
  };
  if (const auto by_sign = sign(a) <=> sign(b); by_sign != 0)
    return by_sign;
  auto by_size = a.exponent_ <=> b.exponent_;
  if (by_size == 0)
    by_size = a.digits_.compare(b.digits_) <=> 0;
  return sign(a) < 0 ? 0 <=> by_size : by_size;
}

} // namespace postrider
