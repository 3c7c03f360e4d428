#pragma once

#include "core/http/header.hpp"
#include "core/uuid.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/pg/transaction.hpp"
#include "store/secrets/sealed_kinds.hpp"
#include "store/secrets/sealing.hpp"

#include <cstdint>
#include <vector>

namespace postrider::store {

/// Encrypted secrets of endpoints whose rows do not exist yet.
class unsaved_secrets {
public:
  void add(std::int64_t endpoint, std::string_view kind,
           std::string_view sealed);
  void save(transaction& work) const;

private:
  std::vector<std::int64_t> endpoints_;
  std::vector<std::string> kinds_;
  std::vector<std::string> base64_;
};

/// The endpoint that a transaction writes sealed rows for.
struct sealing_place {
  transaction& work;
  const secret_keys_ptr& keys;
  std::int64_t endpoint = 0;
  uuid id;
  unsaved_secrets* unsaved = nullptr; ///< if set, collects them instead
};

/// Adds a signing key, the newest of its endpoint.
void add_signing_key(const sealing_place& at, const any_signing_key& key);

/// The secrets of the credentials and certificate, as far as they are given. An
/// endpoint that is to sign by `v1a` and has no such key is given one.
void write_access(const sealing_place& at, const endpoint_fields& to);

/// Seals the values of headers that let their reader in, and returns the list
/// as its column holds it, with masks in their places. A mask that is given
/// keeps the value that is there.
std::vector<header> seal_headers(const sealing_place& at,
                                 std::vector<header> headers);

/// The same for the headers in a template.
std::string seal_template(const sealing_place& at, std::string_view json);

} // namespace postrider::store
