#include "store/secrets/sealing.hpp"

#include "store/error.hpp"

#include <utility>

namespace postrider::store {

secret_box box_of(std::string_view keys) {
  auto made = secret_box::make(keys);
  if (!made)
    throw error{error::kind::broken, "master keys must be 32 bytes long"};
  return *std::move(made);
}

std::shared_ptr<const secret_box> box_in_force(const secret_keys_ptr& keys) {
  auto box = keys ? keys->now() : nullptr;
  if (!box)
    throw error{
        error::kind::broken,
        "no master key to encrypt secrets with: set storage.secret_key_file"};
  return box;
}

} // namespace postrider::store
