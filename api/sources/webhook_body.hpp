#pragma once

#include "api/api.hpp"
#include "api/common/object_reader.hpp"
#include "api/openapi/shape.hpp"
#include "core/json/json_writer.hpp"
#include "sources/webhook/settings.hpp"
#include "store/catalog/sources/webhook_sources.hpp"

#include <optional>
#include <string_view>
#include <vector>

// A webhook source as JSON: in requests, responses and the database.
namespace postrider::api {

inline constexpr std::string_view webhook_kind = "webhook";

/// The members that `write_webhook_source` adds to those of every source.
std::vector<member> webhook_source_members();

/// Of `PUT /v1/sources/{id}`.
const shape& webhook_source_body();

/// Reads all but the id. The tenant is empty if it is omitted.
store::webhook_source_definition read_webhook_source(object_reader& body,
                                                     faults& found);

/// Nothing if they are damaged, or use what only a newer release knows.
std::optional<webhook::settings> parse_stored_settings(std::string_view json);

void write_webhook_source(json_writer& out,
                          const store::webhook_source_row& row,
                          const api_options& node,
                          const std::vector<fault>& warnings = {});

/// Settings that are valid, but do not apply on this node.
std::vector<fault> webhook_source_warnings(std::string_view stored_settings,
                                           std::size_t max_incoming_body);

} // namespace postrider::api
