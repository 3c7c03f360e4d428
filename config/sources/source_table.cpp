#include "config/sources/source_table.hpp"

#include "config/sources/presets.hpp"
#include "config/sources/row_options.hpp"
#include "config/sources/source_fields.hpp"
#include "config/sources/write_back.hpp"
#include "core/names.hpp"
#include "core/table_name.hpp"
#include "core/text/text_decoder.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <span>

namespace postrider::config {

namespace {

using namespace std::chrono_literals;
using source_mode = source_settings::completion;

constexpr std::size_t max_order_columns = 4;
constexpr std::array<std::string_view, 3> source_mode_names{"mark", "delete",
                                                            "keep"};
constexpr std::pair<const char*, std::string source_columns::*> column_roles[]{
    {"id", &source_columns::id},
    {"payload", &source_columns::payload},
    {"type", &source_columns::type},
    {"content_type", &source_columns::content_type},
    {"message_id", &source_columns::message_id},
    {"status", &source_columns::status},
    {"due_at", &source_columns::due_at},
    {"claimed_at", &source_columns::claimed_at},
    {"tenant", &source_columns::tenant},
    {"ordering_key", &source_columns::ordering_key},
    {"kind", &source_columns::kind},
    {"headers", &source_columns::headers},
    {"occurred_at", &source_columns::occurred_at},
    {"published_at", &source_columns::published_at},
    {"skip_if", &source_columns::skip_if},
    {"attempts", &source_columns::attempts},
    {"last_error", &source_columns::last_error},
    {"failed_at", &source_columns::failed_at}};

class source_table_reader : source_fields {
public:
  using source_fields::source_fields;

  source_settings read() {
    out_.name = name();
    if (!body().contains("kind"))
      fail("/kind", fmt::format("is missing (use one of {})",
                                fmt::join(source_kind_names, ", ")));
    const auto kind = choice("kind", source_kind_names);
    if (!kind)
      return out_;
    reject_unknown(body(), "",
                   {"name",
                    "kind",
                    "url",
                    "table",
                    "preset",
                    "columns",
                    "tenant",
                    "mode",
                    "strict",
                    "max_parked",
                    "poll",
                    "slot",
                    "publication",
                    "mark_when",
                    "retain",
                    "where",
                    "pending_status",
                    "published_status",
                    "type",
                    "type_from",
                    "content_type",
                    "allow_null_payload",
                    "timezone"});
    out_.kind = static_cast<source_kind>(*kind);
    read_url();
    const auto index = choice("preset", source_preset_names).value_or(0);
    const auto preset = preset_named(source_preset_names[index], out_.kind);
    out_.columns = preset.columns;
    out_.status = preset.status;
    out_.mapping = preset.mapping;
    out_.predates_serial_order = preset.predates_serial_order;
    read_table(preset);
    read_mode(preset);
    // The default layout has this column only if it was added for marking.
    if (index == 0
        && (out_.mode != source_mode::mark
            || body().contains("pending_status")))
      out_.columns.published_at.clear();
    if (body().contains("type_from"))
      out_.columns.type.clear();
    read_columns();
    read_row_options(*this, preset, out_);
    read_write_back(*this, out_);
    read_tenant();
    out_.strict = flag("strict").value_or(false);
    out_.max_parked = size("max_parked").value_or(out_.max_parked);
    out_.poll = duration("poll", 10ms, 1min, R"(10ms to 1m, such as "200ms")")
                    .value_or(out_.poll);
    out_.slot = replication_name("slot");
    out_.publication = replication_name("publication");
    return out_;
  }

private:
  bool is_replication() const {
    return out_.kind == source_kind::postgresql_replication;
  }

  void read_url() {
    out_.url = text("url").value_or("");
    const bool is_mysql =
        out_.url.starts_with("mysql://") || out_.url.starts_with("mariadb://");
    const bool is_postgresql = out_.url.starts_with("postgresql://")
                               || out_.url.starts_with("postgres://")
                               || (out_.url.find("://") == std::string::npos
                                   && out_.url.find('=') != std::string::npos);
    if (out_.url.empty())
      fail("/url", "is missing (set url, url_file or url_env)");
    else if (out_.url.find_first_of("\r\n") != std::string::npos)
      fail("/url", "must be one line");
    else if (out_.kind == source_kind::mysql_outbox && !is_mysql)
      fail("/url", "must start with mysql:// or mariadb:// for this kind");
    else if (out_.kind != source_kind::mysql_outbox && !is_postgresql)
      fail("/url", "must start with postgresql:// for this kind");
  }

  void read_table(const source_preset& preset) {
    out_.table = text("table").value_or(preset.table);
    const auto parts = split_table_name(out_.table);
    if (!parts)
      fail("/table", "must be NAME or SCHEMA.NAME, with double quotes around a "
                     "name that has a dot");
    else if (!preset.topic_prefix.empty()
             && parts->name.starts_with(preset.topic_prefix))
      out_.mapping.type = parts->name.substr(preset.topic_prefix.size());
  }

  void read_mode(const source_preset& preset) {
    out_.mode = is_replication() ? source_mode::keep : preset.polling_mode;
    if (const auto mode = choice("mode", source_mode_names))
      out_.mode = static_cast<source_mode>(*mode);
    if (out_.mode == source_mode::keep && !is_replication())
      fail("/mode", "keep is only for postgresql-replication, since a polled "
                    "row would be read again (use mark or delete)");
  }

  void read_columns() {
    auto& columns = out_.columns;
    const auto given = body().value("columns", nlohmann::json::object());
    if (!given.is_object())
      return fail("/columns", R"(must be a table such as { id = "event_id" })");
    std::vector<std::string> roles{"order"};
    for (const auto& [role, member] : column_roles) {
      roles.emplace_back(role);
      if (given.contains(role))
        columns.*member =
            string_at(given[role], std::string{"/columns/"} + role)
                .value_or(columns.*member);
    }
    reject_unknown(given, "/columns", roles);
    for (const auto& [role, member] : std::span{column_roles}.first(2))
      if ((columns.*member).empty())
        fail(std::string{"/columns/"} + role, "must name a column");
    if (given.contains("status"))
      out_.status.optional = false;
    if (given.contains("order"))
      read_order(given["order"]);
  }

  void read_order(const nlohmann::json& given) {
    auto& order = out_.columns.order;
    order.clear();
    for (const auto& one :
         given.is_array() ? given : nlohmann::json::array({given}))
      if (auto name = string_at(one, "/columns/order"))
        order.push_back(*std::move(name));
      else
        return;
    if (order.empty() || order.size() > max_order_columns
        || std::ranges::count(order, "") > 0)
      fail("/columns/order",
           fmt::format("must name 1 to {} columns", max_order_columns));
  }

  void read_tenant() {
    const auto tenant = text("tenant");
    out_.tenant = tenant.value_or("");
    if (tenant && !is_id(*tenant))
      fail("/tenant", id_rule);
    else if (!body().contains("tenant") && out_.columns.tenant.empty())
      fail("/tenant", "is missing (set it, or name a column in "
                      "columns.tenant)");
  }

  std::string replication_name(const std::string& key) {
    const auto given = text(key);
    if (!is_replication()) {
      if (given)
        fail("/" + key, "is only for postgresql-replication");
      return {};
    }
    auto normal = fold_case(given.value_or("postrider_" + out_.name));
    std::ranges::replace(normal, '-', '_');
    if (given
        && (*given != normal || !is_plain_id(normal) || normal.size() > 63))
      fail("/" + key, "must be 1 to 63 characters of a-z 0-9 _");
    return normal;
  }

  source_settings out_;
};

} // namespace

source_settings read_source_table(const resource& table,
                                  std::vector<fault>& found) {
  return source_table_reader{table, found}.read();
}

} // namespace postrider::config
