#include "api/common/object_body.hpp"

namespace postrider::api {

void read_span(object_reader& body, std::optional<time_ms>& since,
               std::optional<time_ms>& until) {
  since = body.time("since");
  until = body.time("until");
  if (since && until && *since > *until)
    body.fail("until", "out_of_range", "must be later than since");
}

} // namespace postrider::api
