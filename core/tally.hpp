#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

namespace postrider {

/// What became of attempts in a span of time: how many there were of each kind,
/// and how long those took that were sent. Two of them add up.
class tally {
public:
  enum kind : std::size_t {
    succeeded, ///< attempts, and with them their deliveries
    retried,   ///< attempts that failed and are followed by another
    failed,    ///< deliveries that were given up, with or without an attempt
    cancelled, ///< deliveries
    kinds
  };
  /// The upper ends, in milliseconds, of the classes of duration; above the
  /// last is one more.
  static constexpr std::array<std::int32_t, 28> ends{
      1,    2,    3,    5,     7,     10,    15,    20,   30,   50,
      70,   100,  150,  200,   300,   500,   700,   1000, 1500, 2000,
      3000, 5000, 7000, 10000, 15000, 20000, 30000, 60000};
  /// These divide the classes further, so that a quantile is within 15 %.
  static constexpr std::array<std::int32_t, 29> splits{
      4,    6,    8,    12,   17,    24,    36,    42,    59,   84,
      122,  173,  245,  356,  422,   592,   837,   1220,  1730, 2450,
      3560, 4220, 5920, 8370, 12200, 17300, 24500, 37800, 47600};
  // The stored form: the kinds, the classes, how many of the failed deliveries
  // expired unsent, and for each split how much of its class lies between it
  // and the next boundary. Earlier releases store only the first two parts.
  static constexpr std::size_t expired = kinds + ends.size() + 1;
  static constexpr std::size_t size = expired + 1 + splits.size();

  void add(kind what) noexcept { ++counts_[what]; }
  void add_expired() noexcept { ++counts_[expired]; }
  void add(std::chrono::milliseconds duration) noexcept;
  /// As it was stored; what is too much or missing counts for nothing.
  void add(std::span<const std::int64_t> counts) noexcept;

  std::int64_t operator[](kind what) const noexcept { return counts_[what]; }
  std::int64_t expired_unsent() const noexcept { return counts_[expired]; }
  /// Every request has a duration; a delivery can fail without a request.
  std::int64_t requests() const noexcept;
  /// The stored form, without the zeros of the last splits.
  std::span<const std::int64_t> counts() const noexcept;

  /// The duration that so much of what was sent, from 0 to 1, did not exceed;
  /// within 15 % up to 60 s, and nothing when nothing was sent.
  std::optional<std::chrono::milliseconds> quantile(double part) const noexcept;

private:
  std::array<std::int64_t, size> counts_{};
};

} // namespace postrider
