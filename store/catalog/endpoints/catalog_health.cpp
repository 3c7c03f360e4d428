#include "core/public_id.hpp"
#include "store/catalog/access/portal_refusal.hpp"
#include "store/catalog/endpoints/catalog_endpoints.hpp"
#include "store/error.hpp"

#include <fmt/core.h>

namespace postrider::store {

namespace {

// Changes of health lock the endpoint first, as `move_health` does.
constexpr const char* lock_sql = R"(
select id, version from postrider.endpoint
where public_id = $1::uuid and deleted_at is null for no key update)";

constexpr const char* operate_sql =
    "select postrider.operate_health($1::int8, $2, $3, $4)";

constexpr const char* name_of(health_action what) {
  switch (what) {
  case health_action::pause:
    return "pause";
  case health_action::resume:
    return "resume";
  case health_action::disable:
    return "disable";
  case health_action::enable:
    break;
  }
  return "enable";
}

} // namespace

bool operate_endpoint(transaction& work, std::int64_t key, const uuid& id,
                      health_action what, const std::string& note) {
  return work
      .exec_params1(operate_sql, key, endpoint_public_id(id), name_of(what),
                    note)[0]
      .as<bool>();
}

std::optional<endpoint_row>
operate_endpoint(catalog& db, const uuid& id, health_action what,
                 const std::string& note,
                 std::optional<std::int64_t> expected) {
  return db.state().link.run([&](transaction& work)
                                 -> std::optional<endpoint_row> {
    const auto found = work.exec_params(lock_sql, to_string(id));
    if (found.empty())
      return std::nullopt;
    const auto version = found[0]["version"].as<std::int64_t>();
    if (expected && *expected != version)
      throw error{error::kind::conflict,
                  fmt::format("version: the current version is {}, not {}",
                              version, *expected)};
    const bool by_portal = db.state().by.portal_link.has_value();
    const auto was = find_endpoint(work, id);
    if (by_portal && was && what == health_action::enable)
      refuse_if_operator_disabled(was->health, name_of(what));
    else if (by_portal && was)
      refuse_if_operator_paused(was->health, name_of(what));
    const auto key = found[0]["id"].as<std::int64_t>();
    if (!operate_endpoint(work, key, id, what, note))
      return std::nullopt;
    if (by_portal && what == health_action::pause)
      work.exec_params0("update postrider.endpoint_health "
                        "set paused_by_portal = true where endpoint = $1",
                        key);
    auto out = find_endpoint(work, id);
    note_endpoint(work, db.state().by,
                  fmt::format("endpoint.{}d", name_of(what)), was, out);
    return out;
  });
}

} // namespace postrider::store
