#include "config/sources/row_options.hpp"

#include "core/http/media_type.hpp"
#include "core/json/faults.hpp"
#include "core/names.hpp"
#include "core/text/text_decoder.hpp"

#include <fmt/format.h>
#include <re2/re2.h>

namespace postrider::config {

namespace {

constexpr std::size_t max_filter_columns = 8;
constexpr std::size_t max_column_values = 100;

/// Empty if invalid. Offsets are normalized, since PostgreSQL would take
/// `UTC+9` to be west of Greenwich.
std::string normal_timezone(const std::string& text) {
  static const RE2 utc{"(?i)utc|gmt|z|etc/utc"};
  static const RE2 offset{
      R"((?i:utc|gmt)? *([+-])(0?\d|1[0-4])(?::?([0-5]\d))?)"};
  static const RE2 zone{R"([A-Za-z]{2,20}(?:/[\w+-]{1,30}){0,2})"};
  if (RE2::FullMatch(text, utc))
    return "+00:00";
  std::string sign, hours, minutes;
  if (RE2::FullMatch(text, offset, &sign, &hours, &minutes))
    return fmt::format("{}{:0>2}:{:0>2}", sign, hours, minutes);
  return RE2::FullMatch(text, zone) ? text : "";
}

struct row_options_reader {
  source_fields& fields;
  source_settings& source;

  std::string column_value(const nlohmann::json& given, const std::string& at) {
    if (given.is_boolean())
      return given.get<bool>() ? "1" : "0"; // valid in every database
    if (given.is_number_integer())
      return given.dump();
    return fields.string_at(given, at).value_or("");
  }

  std::vector<std::string> column_values(const nlohmann::json& given,
                                         const std::string& at) {
    if (!given.is_array())
      return {column_value(given, at)};
    std::vector<std::string> values;
    if (given.empty() || given.size() > max_column_values)
      fields.fail(at,
                  fmt::format("must have 1 to {} values", max_column_values));
    else
      for (const auto& one : given)
        values.push_back(column_value(one, at));
    return values;
  }

  void read_filter(const std::string& consumer_column) {
    const auto given = fields.body().value("where", nlohmann::json::object());
    if (!given.is_object() || given.size() > max_filter_columns
        || given.contains(""))
      return fields.fail("/where",
                         fmt::format("must be a table of up to {} columns, "
                                     "such as {{ queue_name = \"webhooks\" }}",
                                     max_filter_columns));
    for (const auto& rule : given.items())
      source.where[rule.key()] =
          column_values(rule.value(), api::pointer_to("/where", rule.key()));
    if (!consumer_column.empty() && !fields.body().contains("where"))
      fields.fail(
          "/where",
          fmt::format("is missing: other consumers share this table (set where "
                      "= {{ {} = \"...\" }}, or {{}} for every row)",
                      consumer_column));
  }

  void read_marks() {
    const auto& body = fields.body();
    auto& status = source.status;
    const bool has_column = !source.columns.status.empty();
    const bool marks = source.mode == source_settings::completion::mark;
    const bool has_time = !source.columns.published_at.empty();
    if (!has_column) {
      status = {};
      if (body.contains("pending_status") || body.contains("published_status"))
        fields.fail(
            "/columns/status",
            "must name the column of pending_status and published_status");
      else if (marks && !has_time)
        fields.fail("/columns/published_at",
                    R"(must name a column, unless mode = "delete")");
      return;
    }
    if (body.contains("pending_status"))
      status.pending = column_values(body["pending_status"], "/pending_status");
    if (body.contains("published_status"))
      status.published =
          column_value(body["published_status"], "/published_status");
    status.optional = status.optional && status.pending.empty();
    if (status.pending.empty() && !has_time)
      fields.fail("/pending_status", "is missing (columns.status needs it)");
    if (marks && status.published.empty())
      fields.fail("/published_status", "is missing (columns.status needs it)");
    else if (marks && std::ranges::count(status.pending, status.published) > 0)
      fields.fail("/published_status", "must differ from pending_status");
  }

  void read_type() {
    static const RE2 form{"(?i)header: *(.+)|json: *(/.*)"};
    auto& mapping = source.mapping;
    if (const auto type = fields.text("type")) {
      mapping.type = *type;
      if (RE2::FullMatch(*type, form))
        fields.fail("/type", "is a constant; for this value, use type_from");
      else if (!is_event_type(*type))
        fields.fail("/type", event_type_rule);
    }
    if (const auto from = fields.text("type_from")) {
      if (!RE2::FullMatch(*from, form, &mapping.type_header,
                          &mapping.type_pointer))
        fields.fail("/type_from", "must be header:NAME or json:/POINTER");
      else if (!mapping.type_header.empty() && source.columns.headers.empty()
               && mapping.envelope == row_envelope::none)
        fields.fail("/type_from",
                    "names a header, so it needs columns.headers");
    } else if (source.columns.type.empty() && mapping.type.empty()
               && mapping.envelope == row_envelope::none) {
      fields.fail("/columns/type",
                  "must name a column, unless type or type_from is set");
    }
  }

  void read_payload() {
    auto& mapping = source.mapping;
    if (const auto type = fields.text("content_type")) {
      mapping.content_type = *type;
      if (!is_media_type(*type))
        fields.fail("/content_type",
                    "must be a media type such as application/x-protobuf");
    }
    mapping.allow_null_payload =
        fields.flag("allow_null_payload").value_or(mapping.allow_null_payload);
  }

  void read_timezone() {
    const auto given = fields.text("timezone");
    if (!given)
      return;
    source.timezone = normal_timezone(*given);
    if (source.timezone.empty())
      fields.fail(
          "/timezone",
          "must be a name such as Asia/Tokyo or an offset such as +09:00");
  }

  /// A stream sees a row once, so it cannot wait for a status or a time. It
  /// also has times only as they are stored.
  void reject_polling_options() {
    const std::pair<const char*, bool> options[]{
        {"/columns/status", !source.status.pending.empty()},
        {"/columns/due_at", !source.columns.due_at.empty()},
        {"/columns/claimed_at", !source.columns.claimed_at.empty()},
        {"/timezone", !source.timezone.empty() && source.timezone != "+00:00"}};
    for (const auto& [pointer, is_set] : options)
      if (is_set)
        fields.fail(pointer,
                    R"(needs a polled table (use kind = "postgresql-outbox"))");
  }
};

} // namespace

void read_row_options(source_fields& fields, const source_preset& preset,
                      source_settings& source) {
  row_options_reader options{fields, source};
  options.read_filter(preset.consumer_column);
  options.read_marks();
  options.read_type();
  options.read_payload();
  options.read_timezone();
  if (source.kind == source_kind::postgresql_replication)
    options.reject_polling_options();
}

} // namespace postrider::config
