#pragma once

#include "api/common/call.hpp"
#include "api/common/object_reader.hpp"
#include "api/common/rfc3339.hpp"

#include <optional>
#include <span>
#include <string>
#include <utility>
#include <variant>

namespace postrider::api {

/// Reads a request's body, which has to be an object of these members, by
/// `read(object_reader&, faults&)`. A problem when it is none, or when anything
/// was noted meanwhile.
template <class Read>
auto read_object(const call& request, std::span<const std::string> members,
                 Read read)
    -> std::variant<decltype(read(std::declval<object_reader&>(),
                                  std::declval<faults&>())),
                    problem> {
  auto text = read_json(request.request.body);
  if (auto* fault = std::get_if<json_fault>(&text))
    return malformed_json(*fault);
  const auto& value = std::get<json_value>(text);
  faults found;
  if (!require_object(value, found))
    return invalid_body(found);
  object_reader body{value, members, found};
  auto out = read(body, found);
  if (!found.empty())
    return invalid_body(found);
  return out;
}

/// Reads `since` and `until`, each a time in RFC 3339 where it is given.
void read_span(object_reader& body, std::optional<time_ms>& since,
               std::optional<time_ms>& until);

} // namespace postrider::api
