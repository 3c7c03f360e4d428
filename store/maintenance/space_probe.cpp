#include "store/maintenance/space_probe.hpp"

#include "store/error.hpp"
#include "store/pg/session.hpp"

namespace postrider::store {

namespace {

// Random bytes do not compress. Several ids reach several servers on Citus.
constexpr const char* space_probe_sql = R"(
begin;
insert into postrider.event (id, tenant, kind, type, content_type, deliveries,
                             payload)
select postrider.uuid_at(now() + n % 32 * interval '1 ms'), 'postrider', 'event',
       'probe', 'application/octet-stream', 0,
       string_agg(uuid_send(gen_random_uuid()), '')
from generate_series(1, 16384) as n group by 1;
rollback)";

} // namespace

bool probe_space(const database& where) {
  try {
    session{where, "postrider prober"}.execute(space_probe_sql);
    return true;
  } catch (const error& fault) {
    // A rejected statement is another problem, which is reported as such.
    return fault.what_kind() != error::kind::transient;
  } catch (const std::exception&) {
    return false;
  }
}

} // namespace postrider::store
