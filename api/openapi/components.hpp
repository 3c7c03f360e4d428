#pragma once

#include "core/json/json_writer.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace postrider::api {

/// The parts of the document that do not depend on the routes. Each appends
/// members to an object that was begun.
void write_info(json_writer& out);
void write_parameters(json_writer& out);
void write_problems(json_writer& out);
void write_webhooks(json_writer& out);

/// The schema of one thing that is wrong with a body.
std::string one_fault();

/// A structured CloudEvent, as a member of a request body's `content`.
void write_cloud_event_body(json_writer& out);

/// A Markdown paragraph for each error code, with its title.
std::string describe_codes(const std::vector<std::string_view>& codes);

} // namespace postrider::api
