#pragma once

#include "core/http/header_lines.hpp"
#include "core/json/json_writer.hpp"

#include <vector>

namespace postrider::api {

std::vector<header> split_header_lines(const header_lines& lines);

/// Masks the value of each header with a sensitive name.
std::vector<header> with_secrets_masked(std::vector<header> headers);

/// Writes the field `headers`, joining the values of a repeated name as HTTP
/// does.
void write_request_headers(json_writer& out, std::vector<header> headers);

} // namespace postrider::api
