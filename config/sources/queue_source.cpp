#include "config/sources/queue_source.hpp"

#include "config/sources/message_mapping.hpp"
#include "core/destination.hpp"
#include "core/http/url_credentials.hpp"
#include "core/json/faults.hpp"
#include "core/text/text_decoder.hpp"

#include <fmt/format.h>

#include <array>

namespace postrider::config {

namespace {

struct queue_kind {
  source_kind kind;
  target_kind protocol;
  const char* url_form;
  std::vector<std::string> own_keys;
  std::size_t prefetch;
  std::size_t max_prefetch;
};

const std::array<queue_kind, 3> queue_kinds{{
    {source_kind::rabbitmq,
     target_kind::rabbitmq,
     "amqp[s]://HOST[/VHOST]",
     {"queue", "exclusive"},
     500,
     10'000},
    {source_kind::kafka,
     target_kind::kafka,
     "kafka[s]://HOST/TOPIC",
     {"group", "sasl_mechanism"},
     100'000,
     100'000},
    {source_kind::sqs,
     target_kind::sqs,
     "sqs://HOST/ACCOUNT/QUEUE",
     {"region", "visibility_timeout", "unwrap"},
     10,
     10},
}};

class queue_source_reader : source_fields {
public:
  using source_fields::source_fields;

  source_settings read(const queue_kind& kind) {
    auto keys = kind.own_keys;
    keys.insert(keys.begin(),
                {"name", "kind", "url", "auth", "client_certificate", "id",
                 "tenant", "type", "ordering_key", "content_type", "payload",
                 "headers", "allow_null_payload", "strict", "max_parked",
                 "prefetch"});
    reject_unknown(body(), "", keys);
    out_.name = name();
    out_.kind = kind.kind;
    out_.strict = flag("strict").value_or(false);
    out_.max_parked = size("max_parked").value_or(out_.max_parked);
    out_.mapping.allow_null_payload =
        flag("allow_null_payload").value_or(false);
    read_url(kind);
    read_auth();
    read_certificate();
    read_prefetch(kind);
    read_own_keys();
    out_.queue.mapping = read_message_mapping(*this, kind.kind);
    for (const auto& one : out_.queue.mapping.tenant)
      if (one.from == message_selector::origin::constant)
        out_.tenant = one.text;
    return out_;
  }

private:
  void read_url(const queue_kind& kind) {
    auto& address = out_.url = text("url").value_or("");
    if (address.empty())
      return fail("/url", "is missing (set url, url_file or url_env)");
    if (kind.kind == source_kind::sqs)
      address = with_sqs_scheme(address);
    if (kind_of_url(address) != kind.protocol)
      return fail("/url",
                  fmt::format("must be {} for this kind", kind.url_form));
    const auto credentials = take_credentials(address);
    if (const auto* error = std::get_if<url_fault>(&credentials))
      return fail("/url", error->what);
    out_.queue.auth = std::get<auth_members>(credentials);
    if (address.find('?') != std::string::npos)
      return fail("/url",
                  "must have no query; settings are keys of the source");
    const auto parsed = parse_destination(address);
    if (const auto* error = std::get_if<url_fault>(&parsed))
      return fail("/url", error->what);
    const auto& path = std::get<destination_url>(parsed).servers.front().target;
    out_.queue.name = path.substr(path.rfind('/') + 1);
  }

  queue_settings::members members(const std::string& key) {
    queue_settings::members out;
    const auto given = body().value(key, nlohmann::json::object());
    if (!given.is_object()) {
      fail("/" + key, "must be a table");
      return out;
    }
    // Not trimmed: a password may end in a space.
    for (const auto& one : given.items())
      if (string_at(one.value(), api::pointer_to("/" + key, one.key())))
        out[one.key()] = one.value().get<std::string>();
    return out;
  }

  void read_auth() {
    auto given = members("auth");
    if (given.empty())
      return;
    if (!out_.queue.auth.empty())
      return fail("/auth", "cannot be combined with credentials in the URL");
    given.emplace("type", out_.kind == source_kind::sqs ? "aws" : "basic");
    if (const auto error = refuse_auth(given))
      fail(api::pointer_to("/auth", error->member), error->what);
    out_.queue.auth = std::move(given);
  }

  void read_certificate() {
    auto given = members("client_certificate");
    if (given.empty())
      return;
    reject_unknown(body()["client_certificate"], "/client_certificate",
                   {"certificate", "key"});
    out_.queue.certificate = given["certificate"];
    out_.queue.certificate_key = given["key"];
    // An expired certificate fails its source, not the start of the node.
    const auto identity =
        read_client_identity(given["certificate"], given["key"], "", {});
    if (const auto* error = std::get_if<std::string>(&identity))
      fail("/client_certificate", *error);
  }

  void read_prefetch(const queue_kind& kind) {
    const auto given = body().value("prefetch", nlohmann::json(kind.prefetch));
    auto& prefetch = out_.queue.prefetch;
    prefetch = given.is_number_unsigned() ? given.get<std::size_t>() : 0;
    if (prefetch < 1 || prefetch > kind.max_prefetch)
      fail("/prefetch",
           fmt::format("must be a number from 1 to {}, without quotes",
                       kind.max_prefetch));
  }

  void read_own_keys() {
    using namespace std::chrono_literals;
    auto& queue = out_.queue;
    if (out_.kind == source_kind::rabbitmq)
      queue.name = short_name("queue", "");
    if (out_.kind == source_kind::kafka)
      queue.group = short_name("group", "postrider-" + out_.name);
    queue.exclusive = flag("exclusive").value_or(true);
    for (const auto* key : {"sasl_mechanism", "region"})
      if (const auto value = text(key))
        queue.target[key] = *value;
    if (const auto time = duration("visibility_timeout", 3s, 1h,
                                   R"(3s to 1h, such as "30s")"))
      queue.visibility_timeout = std::chrono::ceil<std::chrono::seconds>(*time);
  }

  std::string short_name(const std::string& key, const std::string& fallback) {
    auto given = text(key).value_or(fallback);
    if (given.empty() || given.size() > 255)
      fail("/" + key,
           body().contains(key) ? "must have 1 to 255 bytes" : "is missing");
    return given;
  }

  source_settings out_;
};

} // namespace

std::optional<source_settings> read_queue_source(const resource& table,
                                                 std::vector<fault>& found) {
  const auto name = fold_case(table.text("kind"));
  for (const auto& one : queue_kinds)
    if (name == source_kind_names.at(static_cast<std::size_t>(one.kind)))
      return queue_source_reader{table, found}.read(one);
  return std::nullopt;
}

} // namespace postrider::config
