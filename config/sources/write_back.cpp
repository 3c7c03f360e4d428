#include "config/sources/write_back.hpp"

namespace postrider::config {

void read_write_back(source_fields& fields, source_settings& source) {
  using namespace std::chrono_literals;
  constexpr std::array<std::string_view, 2> moments{"published", "delivered"};
  source.mark_delivered = fields.choice("mark_when", moments) == 1U;
  source.retain =
      fields.duration("retain", 1s, 3650 * 24h, R"(1s to 3650d, such as "7d")");
  if (source.kind == source_kind::postgresql_replication
      && (source.mark_delivered || source.retain))
    fields.fail(source.retain ? "/retain" : "/mark_when",
                R"(needs a polled table (use kind = "postgresql-outbox"))");
  else if (source.retain && source.mode != source_settings::completion::mark)
    fields.fail("/retain", R"(deletes marked rows, so it needs mode = "mark")");
}

} // namespace postrider::config
