#include "node/tracing/collector.hpp"

#include "config/secret.hpp"
#include "core/text/input_file.hpp"

#include <stdexcept>
#include <utility>

namespace postrider::app {

namespace {

struct unusable_file : std::runtime_error {
  unusable_file(const config::variable& named_by, const std::string& what)
      : std::runtime_error{what}, variable{named_by.name} {}

  std::string variable;
};

std::string pem_named_by(const config::variable& file,
                         const config::environment& variables) {
  const auto content = config::read_secret_file(file.value, variables);
  if (!content.fault.empty())
    throw unusable_file{file, content.fault};
  return normalize_lines(content.text);
}

std::shared_ptr<const endpoint_extras>
collector_identity(const config::tracing_settings& from,
                   const config::environment& variables) {
  const auto& certificate = from.certificate_file;
  const auto& key = from.key_file;
  if (certificate.value.empty() && key.value.empty())
    return nullptr;
  if (key.value.empty())
    throw unusable_file{certificate, "needs OTEL_EXPORTER_OTLP_CLIENT_KEY"};
  if (certificate.value.empty())
    throw unusable_file{key, "needs OTEL_EXPORTER_OTLP_CLIENT_CERTIFICATE"};
  auto read = read_client_identity(pem_named_by(certificate, variables),
                                   pem_named_by(key, variables), "collector",
                                   std::chrono::floor<std::chrono::seconds>(
                                       std::chrono::system_clock::now()));
  if (const auto* wrong = std::get_if<std::string>(&read))
    throw unusable_file{certificate, *wrong};
  auto out = std::make_shared<endpoint_extras>();
  out->identity = std::make_shared<const client_identity>(
      std::get<client_identity>(std::move(read)));
  return out;
}

net::http_client_options
collector_client(const config::tracing_settings& from) {
  net::http_client_options out;
  // The operator chose this address, and the client follows no redirect.
  out.guard.allow = {parse_network("0.0.0.0/0").value(),
                     parse_network("::/0").value()};
  out.guard.ports = {from.endpoint.port};
  out.search_domains = true;
  out.ca_file = from.ca_file.value;
  try {
    if (!out.ca_file.empty())
      net::make_settings(out);
  } catch (const std::runtime_error& error) {
    throw unusable_file{from.ca_file, error.what()};
  }
  return out;
}

} // namespace

std::optional<collector> find_collector(const config::environment& variables,
                                        std::vector<config::fault>& warnings) {
  const auto settings = config::read_tracing(variables, warnings);
  if (!settings)
    return std::nullopt;
  try {
    auto extras = collector_identity(*settings, variables);
    auto client = collector_client(*settings);
    return collector{*settings, std::move(client), std::move(extras)};
  } catch (const unusable_file& error) {
    const auto what = std::string{error.what()} + "; tracing is off";
    warnings.push_back({error.variable, what, {}, {}, true});
    return std::nullopt;
  }
}

} // namespace postrider::app
