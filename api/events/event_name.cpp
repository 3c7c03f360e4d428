#include "api/events/event_name.hpp"

#include "api/common/query.hpp"
#include "api/common/rfc3339.hpp"
#include "core/http/percent_encoding.hpp"

namespace postrider::api {

std::variant<event_name, problem> read_event_name(const call& request) {
  auto query = read_query(request);
  if (auto* refused = std::get_if<problem>(&query))
    return std::move(*refused);
  auto tenant = std::get<query_values>(query).find("tenant");
  event_name name;
  name.id = parse_event_id(request.parameter);
  if (name.id && !tenant)
    return name;
  if (!tenant)
    return not_found(
        "event not found; to look up a client-assigned id, add ?tenant=");
  name.tenant = std::move(*tenant);
  name.key = request.raw_parameter;
  return name;
}

std::optional<store::event_row> find_event(store::catalog& db,
                                           const event_name& name) {
  if (!name.tenant.empty()) {
    // An Idempotency-Key may contain any visible character, even a literal %.
    auto row = store::find_event_by_key(db, name.tenant, name.key);
    const auto decoded = percent_decode(name.key).value_or(name.key);
    if (!row && decoded != name.key)
      row = store::find_event_by_key(db, name.tenant, decoded);
    if (row)
      return row;
  }
  if (!name.id)
    return {};
  auto row = store::find_event(db, *name.id);
  return row && (name.tenant.empty() || row->tenant == name.tenant)
             ? row
             : std::nullopt;
}

problem payload_gone(store::catalog& db, const uuid& event) {
  const auto row = store::find_event(db, event);
  return row && row->erased_at ? payload_erased(*row) : no_event();
}

problem payload_erased(const store::event_row& event) {
  if (event.expired)
    return {410, "payload_expired",
            "the payload reached the end of its lifetime and was removed on "
                + to_rfc3339(*event.erased_at)};
  return {410, "payload_erased",
          "the payload was erased on " + to_rfc3339(*event.erased_at)};
}

problem payload_withheld() {
  return {409, "not_due",
          "the payload of a scheduled event is hidden until it is due"};
}

} // namespace postrider::api
