#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/deliveries/attempt_inputs.hpp"
#include "store/queue/attempt_days.hpp"
#include "store/queue/packs.hpp"
#include "store/queue/reader.hpp"

#include <array>

namespace postrider::store {

namespace {

const std::string attempt_inputs_sql = R"(
select e.id, a.sequence, e.updated_at > a.started_at as changed,
       a.started_at,
       case when e.deleted_at is null then e.url end as url
from )" + packs::attempts_of("$1::int8")
                                       + R"( a
join postrider.endpoint e on e.id = a.endpoint
where a.number = $2::int2 and a.event = $3::uuid
order by a.at limit 1)";

} // namespace

std::optional<attempt_inputs> find_attempt_inputs(catalog& db,
                                                  const attempt_row& attempt) {
  std::int64_t sequence_offset = 0;
  const auto found = db.state().link.run([&](transaction& work) {
    const auto days = attempt_days::of_delivery(work, attempt.delivery.id);
    auto rows =
        work.exec_params(days.narrow(attempt_inputs_sql), attempt.delivery.id,
                         attempt.number, to_string(attempt.event));
    if (!rows.empty())
      sequence_offset =
          work.exec_params1("select postrider.sequence_offset($1::int2, "
                            "$2::int8, $3::timestamptz)",
                            static_cast<int>(attempt.delivery.partition),
                            attempt.delivery.id,
                            text_of(rows[0]["started_at"]))[0]
              .as<std::int64_t>();
    return rows;
  });
  if (found.empty())
    return std::nullopt;
  attempt_inputs out;
  out.current_url = text_of(found[0]["url"]);
  out.endpoint_changed = found[0]["changed"].as<bool>();
  out.row.id = attempt.delivery.id;
  out.row.partition = attempt.delivery.partition;
  out.row.endpoint = found[0]["id"].as<std::int64_t>();
  out.row.event = attempt.event;
  out.row.attempts = attempt.number;
  out.row.sequence = found[0]["sequence"].as<std::int64_t>(0);
  out.row.sequence_offset = sequence_offset;
  out.row.scheduled_as = attempt.scheduled_as;
  // As the owner of its partition reads them, on a temporary connection.
  reader rows{db.state().where};
  rows.use_secret_keys(db.state().keys);
  const auto endpoints = rows.endpoints(std::array{out.row.endpoint});
  const auto events = rows.events(std::array{attempt.event});
  if (endpoints.empty() || events.empty())
    return std::nullopt;
  out.to = endpoints.front();
  out.event = events.begin()->second;
  return out;
}

} // namespace postrider::store
