#include "store/catalog/fresh_id.hpp"

#include "core/crypto/signature.hpp"

#include <algorithm>
#include <array>
#include <chrono>

namespace postrider::store {

uuid fresh_id() {
  using std::chrono::milliseconds;
  std::array<std::uint8_t, 10> random{};
  const auto bytes = random_bytes(random.size());
  std::ranges::copy(bytes, random.begin());
  return make_uuid_v7(std::chrono::time_point_cast<milliseconds>(
                          std::chrono::system_clock::now()),
                      random);
}

} // namespace postrider::store
