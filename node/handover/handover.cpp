#include "node/handover/handover.hpp"

#include "core/http/header_names.hpp"
#include "core/http/header_text.hpp"
#include "core/ordering/withdrawal.hpp"
#include "core/public_id.hpp"
#include "core/template/header_values.hpp"
#include "core/template/request_template.hpp"
#include "node/engine_settings.hpp"
#include "node/handover/ordered_publisher.hpp"
#include "store/error.hpp"
#include "store/maintenance/handover_queue.hpp"
#include "store/migrate/migrator.hpp"
#include "store/queue/reader.hpp"
#include "targets/http/wire.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <unordered_map>

namespace postrider::app {

namespace {

using handover_progress = std::function<bool(const handover_report&)>;

constexpr std::int64_t max_handover_bytes = std::int64_t{32} << 20;
constexpr int max_handover_failures = 1000;

endpoint_ptr broker_endpoint(const handover_request& request) {
  auto out = std::make_shared<endpoint>();
  out->kind = request.kind;
  out->target = request.broker.servers.front();
  out->broker = std::make_shared<const broker_settings>(request.broker);
  return out;
}

/// Keeps the format, headers and signing keys, but not the credentials that
/// were meant for the endpoint's receiver. `target` stays its HTTP URL.
endpoint redirect_to(const endpoint& broker, endpoint original) {
  if (original.kind != target_kind::http)
    original.target.reset();
  original.kind = broker.kind;
  original.broker = broker.broker;
  std::erase_if(original.headers,
                [](const header& each) { return is_secret_header(each.name); });
  if (original.compiled_template) {
    auto copy = std::make_shared<templates::request_template>(
        *original.compiled_template);
    std::erase_if(copy->headers, [](const templates::element& each) {
      return holds_credential(each);
    });
    original.compiled_template = std::move(copy);
  }
  if (original.extras) {
    auto extras = std::make_shared<endpoint_extras>(*original.extras);
    extras->authorization.clear();
    original.extras = std::move(extras);
  }
  return original;
}

class handover {
public:
  handover(const config::config& settings, const handover_request& request,
           const handover_progress& progress)
      : live_{live_options(settings)},
        broker_{broker_endpoint(request)},
        progress_{progress},
        queue_{settings.storage.url, request.tenant},
        reader_{settings.storage.url},
        publisher_{live_.http,
                   {{}, broker_, live_.connect_timeout, live_.timeout}} {
    reader_.use_secret_key(settings.storage.secret_key);
  }

  handover_report run(bool dry_run) {
    report_.open = queue_.count();
    report_.scheduled = queue_.count_scheduled();
    while (may_continue() && !dry_run) {
      auto page = queue_.next_page();
      if (page.empty())
        break;
      load_endpoints(page);
      number(page);
      for (std::span rest{page}; !rest.empty() && !stopped_;) {
        std::size_t count = 0;
        for (std::int64_t bytes = 0;
             count < rest.size() && bytes < max_handover_bytes; ++count)
          bytes += rest[count].size;
        publish(rest.first(count));
        rest = rest.subspan(count);
      }
    }
    return report_;
  }

private:
  bool may_continue() {
    report_.blocking_nodes = queue_.blocking_nodes();
    return report_.blocking_nodes.empty() && !stopped_ && progress_(report_);
  }

  void load_endpoints(const std::vector<delivery>& page) {
    std::set<std::int64_t> ids;
    for (const auto& row : page)
      ids.insert(row.endpoint);
    endpoints_.clear();
    for (const auto& each :
         reader_.endpoints(std::vector(ids.begin(), ids.end()))) {
      if (each->locked && !each->deleted)
        throw store::error{
            store::error::kind::broken,
            fmt::format("the secrets of {} cannot be decrypted: "
                        "storage.secret_key must be the nodes' key",
                        endpoint_public_id(each->public_id))};
      endpoints_.emplace(each->id, redirect_to(*broker_, *each));
    }
  }

  /// Assigns the sequence numbers that a node would, and sorts by them.
  void number(std::vector<delivery>& page) {
    std::vector<store::stream_row> wanted;
    for (const auto& row : page)
      if (const auto to = endpoints_.find(row.endpoint);
          to != endpoints_.end() && to->second.stream_sequence)
        wanted.push_back({row, to->second.scope(), false, true});
    const auto offsets = reader_.sequence_offsets(page);
    for (auto& row : page)
      row.sequence_offset = offsets.at(row.id);
    const auto places = reader_.places(wanted);
    for (auto& row : page)
      if (const auto found = places.find(row.id); found != places.end()) {
        row.sequence = found->second.sequence;
        row.stream_order = found->second.stream_order;
      }
    std::ranges::sort(page, {}, &delivery::position);
  }

  /// Why a node would end the delivery without sending it.
  std::optional<end_reason> unsendable(const delivery& row,
                                       const event_ptr& event) const {
    const auto to = endpoints_.find(row.endpoint);
    if (to == endpoints_.end() || to->second.deleted)
      return end_reason::endpoint_deleted;
    if (const auto why = withdrawal_of(to->second, row.id))
      return why;
    if (!event)
      return end_reason::unusable;
    return event->erased ? std::optional{end_reason::payload_erased}
                         : std::nullopt;
  }

  ordered_publisher::item encode(const delivery& row,
                                 const event_content& event) const {
    const auto& to = endpoints_.at(row.endpoint);
    const auto now = std::chrono::floor<std::chrono::seconds>(
        std::chrono::system_clock::now());
    auto content =
        targets::target_of(to).encode({to, row, now}, event, live_.wire);
    const auto& prefix = live_.wire.header_prefix;
    content.headers.add(prefix, "Endpoint-Id",
                        endpoint_public_id(to.public_id));
    content.headers.add(prefix, "Tenant", header_text(to.tenant));
    if (const auto& url = to.target) {
      content.headers.add(prefix, "Url",
                          fmt::format("{}://{}{}", url->tls ? "https" : "http",
                                      url->authority(), url->target));
      content.headers.add(prefix, "Method", method_of(to));
    }
    const ordered_publisher::stream_id stream{
        to.scope(), to.order == ordering::none ? row.id : row.stream};
    // Endpoints may have different ordering keys, but share this topic or
    // queue.
    if (to.kind != target_kind::rabbitmq)
      content.route = fmt::format("{}:{}", stream.first, stream.second);
    return {stream, std::move(content)};
  }

  void publish(std::span<const delivery> rows) {
    std::vector<uuid> ids;
    for (const auto& row : rows)
      ids.push_back(row.event);
    auto events = reader_.events(ids);
    std::vector<store::ending> ended;
    std::vector<const delivery*> sent;
    std::vector<ordered_publisher::item> items;
    for (const auto& row : rows)
      if (const auto why = unsendable(row, events[row.event])) {
        ended.push_back({row.home(), row.id, *why});
        ++report_.dropped;
      } else {
        sent.push_back(&row);
        items.push_back(encode(row, *events[row.event]));
      }
    publisher_.publish(
        std::move(items), [&](std::size_t index, const attempt_result& result) {
          if (result.confirmed) {
            ended.push_back(
                {sent[index]->home(), sent[index]->id, end_reason::drained});
            ++report_.handed_over;
          } else {
            note_failure(*sent[index], result);
          }
          stopped_ = stopped_ || !progress_(report_);
          return !stopped_;
        });
    queue_.end(ended);
  }

  /// Other streams go on only if the failure concerns this message alone.
  void note_failure(const delivery& row, const attempt_result& result) {
    if (report_.error.empty())
      report_.error = fmt::format("{}: {}: {}", webhook_id(row),
                                  to_string(result.error), result.detail);
    stopped_ = stopped_ || ++failures_ >= max_handover_failures
               || (result.error != attempt_error::broker_rejected
                   && result.error != attempt_error::template_failure
                   && result.error != attempt_error::broker_unroutable);
  }

  const actors::live_options live_;
  const endpoint_ptr broker_;
  const handover_progress& progress_;
  store::handover_queue queue_;
  store::reader reader_;
  ordered_publisher publisher_;
  std::unordered_map<std::int64_t, endpoint> endpoints_; ///< of this page
  handover_report report_;
  int failures_ = 0;
  bool stopped_ = false;
};

} // namespace

handover_report hand_over(const config::config& settings,
                          const handover_request& request,
                          const handover_progress& progress) {
  store::migrator{settings.storage.url}.check();
  return handover{settings, request, progress}.run(request.dry_run);
}

} // namespace postrider::app
