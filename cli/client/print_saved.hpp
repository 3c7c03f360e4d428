#pragma once

#include "cli/client/output.hpp"
#include "cli/options.hpp"
#include "core/json/json_text.hpp"

namespace postrider::app {

/// `print_object`, and then the object's `warnings` on standard error.
inline void print_saved(const client_options& options, std::string_view json) {
  print_object(options, json);
  const auto read = api::read_json(json);
  const auto* root = std::get_if<api::json_value>(&read);
  if (options.quiet || !root || root->kind != api::json_kind::object)
    return;
  for (const auto& [name, value] : api::members_of(*root))
    if (name == "warnings" && value.kind == api::json_kind::array)
      for (const auto& one : api::elements_of(value))
        print_warning(shown_member(one.text, "pointer") + ": "
                      + shown_member(one.text, "detail"));
}

} // namespace postrider::app
