#pragma once

#include "core/model.hpp"

#include <chrono>
#include <span>
#include <string>
#include <string_view>
#include <variant>

namespace postrider::templates {

/// The attempt that a template is rendered for.
struct inputs {
  const endpoint& to;
  const event_content& event;
  const delivery& row;
  std::chrono::sys_seconds now;
  std::string_view event_key = {}; ///< as its producer gave it
};

using instant = std::chrono::sys_time<std::chrono::milliseconds>;

/// Empty text counts as missing.
using text_source = std::string_view (*)(const inputs&);
using number_source = std::int64_t (*)(const inputs&);
using time_source = instant (*)(const inputs&);
struct id_source {
  std::string (*as_text)(const inputs&);
  uuid (*as_uuid)(const inputs&);
  bool (*exists)(const inputs&) = nullptr; ///< null: always
};
struct payload_source {};
struct header_source {};

/// What a placeholder can start with.
struct named_value {
  std::string_view name;
  std::variant<text_source, number_source, time_source, id_source,
               payload_source, header_source>
      source;

  template <class Source>
  bool is() const {
    return std::holds_alternative<Source>(source);
  }
};

std::span<const named_value> named_values();

/// 32 hexadecimal digits that depend only on the event and the endpoint.
std::string event_and_endpoint_id(const inputs& in);

} // namespace postrider::templates
