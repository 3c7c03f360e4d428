#include "config/tracing.hpp"

#include "core/ascii.hpp"
#include "core/http/header_lines.hpp"
#include "core/http/percent_encoding.hpp"

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <utility>

namespace postrider::config {

namespace {

constexpr std::size_t max_variable_size = 16'384;
constexpr std::uint64_t max_milliseconds = 600'000;
constexpr std::uint64_t max_queued_spans = 262'144;
constexpr std::uint64_t max_batch_spans = 8'192;

/// Without surrounding white space, and the quotes that `docker --env-file`
/// keeps.
std::string_view unquoted(std::string_view text) {
  constexpr std::string_view blank = " \t\r\n";
  text.remove_prefix(std::min(text.find_first_not_of(blank), text.size()));
  text = text.substr(0, text.find_last_not_of(blank) + 1);
  if (text.size() >= 2 && (text.front() == '"' || text.front() == '\'')
      && text.find(text.front(), 1) == text.size() - 1)
    return trim(text.substr(1, text.size() - 2));
  return text;
}

std::string in_lower_case(std::string text) {
  std::ranges::transform(text, text.begin(), ascii_lower);
  return text;
}

std::vector<std::string_view> comma_separated(std::string_view text) {
  std::vector<std::string_view> out;
  while (!text.empty()) {
    const auto item = text.substr(0, text.find(','));
    text.remove_prefix(std::min(item.size() + 1, text.size()));
    if (const auto bare = unquoted(item); !bare.empty())
      out.push_back(bare);
  }
  return out;
}

/// Warnings never repeat a value, which may be a secret in the wrong place.
class otel_reader {
public:
  otel_reader(const environment& variables, std::vector<fault>& warnings)
      : variables_{variables}, warnings_{warnings} {}

  std::optional<tracing_settings> read() {
    if (!is_wanted() || !read_protocol() || !read_endpoint())
      return std::nullopt;
    read_headers();
    read_resource();
    read_sampler();
    read_limits();
    out_.gzip = choice(exporter("COMPRESSION"), "gzip", "none");
    out_.ca_file = exporter("CERTIFICATE");
    out_.certificate_file = exporter("CLIENT_CERTIFICATE");
    out_.key_file = exporter("CLIENT_KEY");
    return std::move(out_);
  }

private:
  void warn(const variable& about, std::string what) {
    warnings_.push_back({about.name, std::move(what), {}, {}, true});
  }

  variable get(const std::string& name) {
    const auto found = variables_.find(name);
    if (found == variables_.end())
      return {};
    variable out{name, std::string{unquoted(found->second)}};
    if (out.value.size() > max_variable_size)
      warn(out, "is longer than 16 KiB; ignored");
    else if (!out.value.empty())
      return out;
    return {};
  }

  /// The variable for traces replaces the one for all signals.
  variable exporter(const std::string& suffix) {
    auto own = get("OTEL_EXPORTER_OTLP_TRACES_" + suffix);
    return own.name.empty() ? get("OTEL_EXPORTER_OTLP_" + suffix) : own;
  }

  bool choice(const variable& from, const std::string& yes,
              const std::string& no) {
    const auto value = in_lower_case(from.value);
    if (!value.empty() && value != yes && value != no)
      warn(from, "must be " + yes + " or " + no + "; using " + no);
    return value == yes;
  }

  std::uint64_t number(const variable& from, std::uint64_t fallback,
                       std::uint64_t most, const std::string& unit) {
    if (from.value.empty())
      return fallback;
    if (!std::ranges::all_of(from.value, is_digit)) {
      warn(from, "must be a whole number of " + unit + "; using "
                     + std::to_string(fallback));
      return fallback;
    }
    auto value = most + 1; // kept on overflow
    std::from_chars(from.value.data(), from.value.data() + from.value.size(),
                    value);
    if (value > most)
      warn(from, "is too large; using " + std::to_string(most) + " " + unit);
    return std::min(value, most);
  }

  std::size_t span_count(const variable& from, std::size_t fallback,
                         std::uint64_t most) {
    const auto value = number(from, fallback, most, "spans");
    if (value == 0)
      warn(from, "must be at least 1; using " + std::to_string(fallback));
    return value == 0 ? fallback : value;
  }

  void read_duration(const variable& from, std::chrono::milliseconds& into,
                     std::uint64_t for_zero) {
    const auto value = number(from, static_cast<std::uint64_t>(into.count()),
                              max_milliseconds, "milliseconds");
    into = std::chrono::milliseconds{value == 0 ? for_zero : value};
  }

  /// `key=value,key=value`, percent-encoded. `take` says if it can use a pair.
  void read_pairs(const variable& from, const auto& take) {
    std::string ignored;
    int position = 0;
    for (const auto item : comma_separated(from.value)) {
      ++position;
      const auto equals = item.find('=');
      const auto key = percent_decode(trim(item.substr(0, equals)));
      const auto value = percent_decode(unquoted(item.substr(equals + 1)));
      if (equals == std::string_view::npos || !key || key->empty() || !value
          || !take(*key, *value))
        ignored += (ignored.empty() ? "" : ", ") + std::to_string(position);
    }
    if (!ignored.empty())
      warn(from, "needs key=value pairs, with , and % in a value written as "
                 "%2C and %25; ignoring invalid entry "
                     + ignored);
  }

  bool is_wanted() {
    if (choice(get("OTEL_SDK_DISABLED"), "true", "false"))
      return false;
    endpoint_ = exporter("ENDPOINT");
    const auto chosen = get("OTEL_TRACES_EXPORTER");
    const auto list = in_lower_case(chosen.value);
    const auto names = comma_separated(list);
    if (names.empty())
      return !endpoint_.name.empty();
    const auto otlp = std::ranges::count(names, "otlp");
    const auto none = std::ranges::count(names, "none");
    const bool wanted = otlp > 0 && none == 0;
    if (otlp + none < std::ssize(names))
      warn(chosen, std::string{"supports only otlp and none; "}
                       + (wanted ? "using otlp" : "tracing is off"));
    return wanted;
  }

  bool read_protocol() {
    const auto protocol = exporter("PROTOCOL");
    if (in_lower_case(protocol.value) == "grpc") {
      warn(protocol, "grpc is not supported: use http/protobuf and the "
                     "collector's HTTP port, usually 4318; tracing is off");
      return false;
    }
    out_.json = choice(protocol, "http/json", "http/protobuf");
    return true;
  }

  bool read_endpoint() {
    const auto parsed = parse_url(
        endpoint_.value.empty() ? "http://localhost:4318" : endpoint_.value);
    if (const auto* wrong = std::get_if<url_fault>(&parsed)) {
      warn(endpoint_, "must be a URL such as http://localhost:4318 ("
                          + wrong->what + "); tracing is off");
      return false;
    }
    out_.endpoint = std::get<url>(parsed);
    if (endpoint_.name.find("_TRACES_") == std::string::npos) {
      auto& target = out_.endpoint.target;
      const auto query = std::min(target.find('?'), target.size());
      auto path = target.substr(0, query);
      path.resize(path.find_last_not_of('/') + 1);
      if (path.ends_with("/v1/traces"))
        warn(endpoint_, "should not end in /v1/traces, which is appended to "
                        "it; not appending it again");
      else
        target = path + "/v1/traces" + target.substr(query);
    }
    if (out_.endpoint.port == 4317)
      warn(endpoint_, "port 4317 is usually for gRPC, which is not supported; "
                      "collectors accept HTTP on 4318");
    return true;
  }

  void read_headers() {
    read_pairs(exporter("HEADERS"), [this](const auto& name, const auto& text) {
      header field{in_lower_case(name), text};
      if (!header_lines{field}.fault().empty())
        return false;
      // The protocol and the compression decide these.
      if (field.name != "content-type" && field.name != "content-encoding")
        out_.headers.push_back(std::move(field));
      return true;
    });
  }

  void read_resource() {
    read_pairs(get("OTEL_RESOURCE_ATTRIBUTES"),
               [this](const auto& key, const auto& value) {
                 if (!value.empty())
                   out_.resource[key] = value;
                 return true;
               });
    const auto service = get("OTEL_SERVICE_NAME");
    if (find_invalid_utf8(service.value) != std::string::npos)
      warn(service, "is not UTF-8; ignored");
    else if (!service.value.empty())
      out_.resource["service.name"] = service.value;
  }

  void read_sampler() {
    constexpr std::string_view prefix = "parentbased_";
    const auto chosen = get("OTEL_TRACES_SAMPLER");
    const auto argument = get("OTEL_TRACES_SAMPLER_ARG");
    auto name = in_lower_case(chosen.value);
    const bool parent_based = name.starts_with(prefix);
    name.erase(0, parent_based ? prefix.size() : 0);
    if (name == "always_on" || name == "always_off")
      out_.sampler = {name == "always_on" ? 1.0 : 0.0, parent_based};
    else if (name == "traceidratio")
      out_.sampler = {ratio(argument), parent_based};
    else if (!chosen.value.empty())
      warn(chosen, "must be always_on, always_off or traceidratio, optionally "
                   "after parentbased_; using parentbased_always_on");
    else if (!argument.value.empty())
      warn(argument, "has no effect without OTEL_TRACES_SAMPLER, such as "
                     "parentbased_traceidratio");
  }

  double ratio(const variable& from) {
    if (from.value.empty())
      return 1;
    // Misreading "1%" or "0,01" as invalid would sample everything.
    const bool percent = from.value.ends_with('%');
    std::string text{trim(std::string_view{from.value}.substr(
        0, from.value.size() - (percent ? 1 : 0)))};
    std::ranges::replace(text, ',', '.');
    char* end = nullptr;
    const auto value = std::strtod(text.c_str(), &end) / (percent ? 100 : 1);
    if (!text.empty() && end == text.c_str() + text.size() && value >= 0
        && value <= 1)
      return value;
    warn(from, "must be a number from 0 to 1, such as 0.01; using 1");
    return 1;
  }

  void read_limits() {
    // OpenTelemetry defines a timeout of 0 as unlimited.
    read_duration(exporter("TIMEOUT"), out_.request_timeout, max_milliseconds);
    read_duration(get("OTEL_BSP_EXPORT_TIMEOUT"), out_.export_timeout,
                  max_milliseconds);
    auto& limits = out_.batching;
    read_duration(get("OTEL_BSP_SCHEDULE_DELAY"), limits.delay, 1);
    limits.queue_size = span_count(get("OTEL_BSP_MAX_QUEUE_SIZE"),
                                   limits.queue_size, max_queued_spans);
    limits.batch_size =
        span_count(get("OTEL_BSP_MAX_EXPORT_BATCH_SIZE"),
                   std::min(limits.batch_size, limits.queue_size),
                   std::min<std::uint64_t>(max_batch_spans, limits.queue_size));
  }

  const environment& variables_;
  std::vector<fault>& warnings_;
  variable endpoint_;
  tracing_settings out_;
};

} // namespace

std::optional<tracing_settings> read_tracing(const environment& variables,
                                             std::vector<fault>& warnings) {
  return otel_reader{variables, warnings}.read();
}

} // namespace postrider::config
