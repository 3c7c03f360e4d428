#pragma once

#include <array>
#include <string_view>

// What `migrate distribute` changes in a database. Tables that are not listed
// here stay ordinary tables on the coordinator.
namespace postrider::store::citus {

struct table_layout {
  const char* name;
  const char* column; ///< null for a table that is copied to every server
  const char* colocated_with = nullptr;
};

inline constexpr std::array<table_layout, 9> tables{
    {{"delivery", "partition"},
     {"attempt", "partition", "delivery"},
     {"success", "partition", "delivery"},
     {"shard_partition", "id", "delivery"},
     {"event", "id"},
     {"event_key", "tenant"},
     {"replayed", nullptr},
     {"tenant_reuse", nullptr},
     {"former_partition", nullptr}}};

// The files of store/schema/citus/, which the build embeds.
extern const std::string_view prepare_sql;
extern const std::string_view functions_sql;
extern const std::string_view finish_sql;

} // namespace postrider::store::citus
