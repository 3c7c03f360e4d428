#include "node/tracing/span_exporter.hpp"

#include "core/tracing/otlp.hpp"
#include "core/utf8.hpp"
#include "core/version.hpp"
#include "net/gzip.hpp"
#include "node/tracing/collector.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <future>
#include <thread>
#include <utility>

namespace postrider::app {

namespace {

constexpr std::string_view tracing_component = "tracing";
constexpr std::chrono::seconds flush_limit{3};
constexpr std::chrono::seconds loss_warning_interval{60};
constexpr std::chrono::milliseconds first_export_backoff{500};
constexpr std::chrono::milliseconds max_export_backoff{8'000};

bool is_exported(const attempt_result& result) {
  return result.status && *result.status / 100 == 2;
}

/// The statuses are those that OTLP calls retryable.
bool may_export_again(const attempt_result& result) {
  const auto status = result.status.value_or(0);
  return status == 0 || status == 429 || (status >= 502 && status <= 504);
}

std::chrono::milliseconds export_pause(const attempt_result& result,
                                       std::chrono::milliseconds backoff) {
  using namespace std::chrono;
  const auto percent = static_cast<int>(50 + tracing::random_id() % 51);
  const auto asked =
      parse_retry_after(find_header(result.headers, "retry-after").value_or(""),
                        floor<seconds>(system_clock::now()));
  return std::max<milliseconds>(
      backoff * percent / 100,
      std::min<seconds>(asked.value_or(seconds{0}), hours{1}));
}

/// Omits the response body, which may repeat our credentials.
std::string export_error(const attempt_result& result) {
  if (result.status)
    return fmt::format("the collector returned {}", *result.status);
  if (result.error == attempt_error::cancelled)
    return "the collector did not respond before shutdown";
  return fmt::format("{} ({})", to_string(result.error), result.detail);
}

header_lines export_headers(const config::tracing_settings& from) {
  header_lines out;
  for (const auto& [name, value] : from.headers)
    out.add(name, value);
  out.add("content-type",
          from.json ? "application/json" : "application/x-protobuf");
  if (from.gzip)
    out.add("content-encoding", "gzip");
  if (out.find("user-agent").empty())
    out.add("user-agent", fmt::format("postrider/{}", version()));
  return out;
}

} // namespace

class span_exporter::impl {
public:
  impl(collector to, actors::log_sink log)
      : to_{std::move(to)}, log_{std::move(log)} {
    for (const auto& [key, value] : to_.settings.resource)
      resource_.push_back({key, value});
    log_(actors::level::info, tracing_component, "exporting spans to " + name_);
    thread_ = std::thread{[this] { run(); }};
  }

  const std::shared_ptr<tracing::tracer>& tracer() const { return tracer_; }

  tally counted() const {
    return {exported_.value(), failed_.value(), tracer_->dropped()};
  }

  void stop() {
    if (!thread_.joinable())
      return;
    tracer_->close();
    std::unique_lock lock{mutex_};
    stopping_ = true;
    changed_.notify_all();
    changed_.wait_for(lock, flush_limit, [this] { return flushed_.load(); });
    flushed_ = true;
    lock.unlock();
    client_.stop();
    thread_.join();
  }

  void end_flush() {
    const std::lock_guard lock{mutex_};
    flushed_ = true;
    changed_.notify_all();
  }

private:
  using clock = std::chrono::steady_clock;

  void run() {
    for (bool last = false; !last;) {
      const bool was_stopping = stops_within({});
      const auto spans = tracer_->take_batch();
      if (!spans.empty())
        export_batch(spans);
      last = was_stopping && spans.empty();
      warn_of_losses(last);
    }
    end_flush();
  }

  bool stops_within(std::chrono::milliseconds time) {
    std::unique_lock lock{mutex_};
    return changed_.wait_for(lock, time, [this] { return stopping_; });
  }

  void export_batch(const std::vector<tracing::span>& spans) {
    attempt_result result;
    result.error = attempt_error::cancelled;
    // Encoding the rest of a long queue would take seconds.
    if (!flushed_)
      result = post_with_retries(encode(spans));
    const auto lost =
        is_exported(result) ? std::min<std::uint64_t>(
            tracing::rejected_spans(result.body_excerpt), spans.size())
                            : spans.size();
    exported_.add(spans.size() - lost);
    failed_.add(lost);
    if (lost > 0)
      last_error_ = is_exported(result) ? "the collector rejected them"
                                        : export_error(result);
  }

  bytes_ptr encode(const std::vector<tracing::span>& spans) const {
    const tracing::export_request request{resource_, "postrider", version(),
                                          spans};
    auto body =
        to_.settings.json ? to_otlp_json(request) : to_otlp_protobuf(request);
    return std::make_shared<const std::string>(
        to_.settings.gzip ? net::gzip(body) : std::move(body));
  }

  attempt_result post_with_retries(const bytes_ptr& body) {
    const auto deadline = clock::now() + to_.settings.export_timeout;
    for (auto backoff = first_export_backoff;;
         backoff = std::min(2 * backoff, max_export_backoff)) {
      auto result = post(body, deadline);
      const auto pause = export_pause(result, backoff);
      if (!may_export_again(result) || clock::now() + pause >= deadline
          || stops_within({}))
        return result;
      stops_within(pause);
    }
  }

  attempt_result post(const bytes_ptr& body, clock::time_point deadline) {
    using std::chrono::milliseconds;
    const auto timeout =
        std::clamp(std::chrono::ceil<milliseconds>(deadline - clock::now()),
                   milliseconds{1}, to_.settings.request_timeout);
    net::http_request request{to_.settings.endpoint, headers_, body, timeout,
                              timeout};
    request.extras = to_.extras;
    const auto done = std::make_shared<std::promise<attempt_result>>();
    auto result = done->get_future();
    client_.send(std::move(request), [done](attempt_result ended) {
      done->set_value(std::move(ended));
    });
    return result.get();
  }

  void warn_of_losses(bool is_last_chance) {
    const auto now = counted();
    const auto failed = now.failed - warned_of_.failed;
    const auto dropped = now.dropped - warned_of_.dropped;
    if (failed + dropped == 0
        || (!is_last_chance && clock::now() < next_warning_))
      return;
    if (failed > 0)
      log_(actors::level::warn, tracing_component,
           fmt::format("could not export {} spans to {}: {}", failed, name_,
                       last_error_));
    if (dropped > 0)
      log_(actors::level::warn, tracing_component,
           fmt::format("dropped {} spans because the queue was full; check the "
                       "collector, sample fewer traces or raise "
                       "OTEL_BSP_MAX_QUEUE_SIZE",
                       dropped));
    warned_of_ = now;
    next_warning_ = clock::now() + loss_warning_interval;
  }

  const collector to_;
  const actors::log_sink log_;
  /// Without the path, which may hold a token.
  const std::string name_ = (to_.settings.endpoint.tls ? "https://" : "http://")
                            + to_.settings.endpoint.authority();
  const header_lines headers_ = export_headers(to_.settings);
  std::vector<tracing::attribute> resource_;
  const std::shared_ptr<tracing::tracer> tracer_ =
      std::make_shared<tracing::tracer>(to_.settings.sampler,
                                        to_.settings.batching);
  net::http_client client_{to_.client};
  count exported_;
  count failed_;
  std::string last_error_;
  tally warned_of_;
  clock::time_point next_warning_;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool stopping_ = false;
  std::atomic<bool> flushed_{false}; ///< or given up; written under `mutex_`
  std::thread thread_;
};

span_exporter::span_exporter(const std::string& node_name,
                             const actors::log_sink& log) {
  std::vector<config::fault> warnings;
  auto found = find_collector(config::process_environment(), warnings);
  for (const auto& one : warnings)
    log(actors::level::warn, tracing_component, one.where + ": " + one.what);
  if (!found)
    return;
  auto& resource = found->settings.resource;
  resource.emplace("service.name", "postrider");
  resource.emplace("service.version", version());
  if (find_invalid_utf8(node_name) == std::string::npos)
    resource.emplace("service.instance.id", node_name);
  impl_ = std::make_unique<impl>(*std::move(found), log);
}

span_exporter::~span_exporter() {
  stop();
}

std::shared_ptr<tracing::tracer> span_exporter::tracer() const {
  return impl_ ? impl_->tracer() : nullptr;
}

span_exporter::tally span_exporter::counted() const {
  return impl_ ? impl_->counted() : tally{};
}

void span_exporter::stop() {
  if (impl_)
    impl_->stop();
}

void span_exporter::stop_now() {
  if (impl_)
    impl_->end_flush();
}

} // namespace postrider::app
