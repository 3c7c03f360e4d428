#pragma once

#include "core/crypto/signature.hpp"
#include "core/endpoint_fields.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/events/event_types.hpp"
#include "store/catalog/sources/webhook_sources.hpp"
#include "store/catalog/tenants/tenants.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace postrider::store {

struct declared_tenant {
  std::string id;
  std::string name;
  tenant_limits limits;
  std::vector<std::string> contacts = {};
  std::optional<std::chrono::seconds> payload_lifetime = {};
};

struct declared_event_type {
  std::string name;
  event_type_fields fields;
};

struct declared_endpoint {
  std::string tenant;
  std::string uid;
  endpoint_fields fields; ///< all are set, except `uid` and `metadata`
  /// If absent, a new endpoint gets a random secret and others keep theirs.
  std::optional<signing_key> secret;
};

/// A validated resource of a configuration file.
struct declaration {
  std::variant<declared_tenant, declared_event_type, declared_endpoint,
               webhook_source_definition>
      content;
  /// Identifies this definition, secrets included: one keyed hash for each
  /// master key, so that it is still recognized during a key rotation.
  std::vector<std::int64_t> fingerprints;

  /// Such as `tenant acme` or `endpoint acme/orders`.
  std::string label() const;
};

struct apply_options {
  /// The node and file that the declarations come from.
  std::string source;
  /// Also applies definitions that a newer file has replaced.
  bool force = false;
  /// Deletes the managed resources that are not declared.
  bool prune = false;
  /// Does the work and rolls it back, so it finds the same errors.
  bool dry_run = false;
};

/// Values as JSON, without secrets or URL paths.
struct field_change {
  std::string field;
  std::string before;
  std::string after;
};

enum class resource_action : std::uint8_t {
  create,
  update,
  remove,
  outdated,   ///< left alone, because a newer file has replaced the definition
  undeclared, ///< managed but not in the file, and kept
};

struct resource_change {
  resource_action action = resource_action::update;
  std::string label;
  std::vector<field_change> fields = {};
  /// The position among the declarations, if it has one.
  std::optional<std::size_t> index = {};
};

/// Why the database did not take a resource.
struct resource_rejection {
  std::optional<std::size_t> index; ///< absent if pruning failed
  std::string field;                ///< may be empty
  std::string cause;
  bool until_upgraded = false; ///< only while an older node is running
};

struct apply_result {
  std::vector<resource_change> changes;        ///< empty after a rejection
  std::optional<resource_rejection> rejection; ///< if set, nothing was changed
};

/// Makes the database match `declared`, which lists tenants before their
/// endpoints, in one transaction and one caller at a time. Writes only what
/// differs.
apply_result apply_declarations(catalog& db,
                                const std::vector<declaration>& declared,
                                const apply_options& options);

} // namespace postrider::store
