#pragma once

#include "core/access.hpp"
#include "core/condition/condition.hpp"
#include "core/json/json_writer.hpp"

#include <string>

namespace postrider::api {

inline audience audience_of(const access& who) {
  return who.portal ? audience::customers : audience::operators;
}

/// Writes the field `condition`.
void write_condition(json_writer& out, const condition& of, audience to);
std::string condition_schema();

} // namespace postrider::api
