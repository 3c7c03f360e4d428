#include "api/common/object_body.hpp"

namespace postrider::api {

void read_span(object_reader& body, std::optional<time_ms>& since,
               std::optional<time_ms>& until) {
  for (auto [name, into] :
       {std::pair{"since", &since}, std::pair{"until", &until}})
    if (const auto text = body.text(name)) {
      *into = parse_rfc3339(*text);
      if (!*into)
        body.fail(name, "bad_time",
                  "must be a timestamp such as 2026-11-29T20:11:04Z");
    }
}

} // namespace postrider::api
