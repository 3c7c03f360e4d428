#include "sources/queue/queue_reader.hpp"

#include "sources/queue/message_row.hpp"
#include "targets/kafka/consumer.hpp"
#include "targets/rabbitmq/consumer.hpp"
#include "targets/sqs/consumer.hpp"

#include <algorithm>
#include <list>
#include <unordered_set>

namespace postrider::sources {

namespace {

class queue_reader final : public store::outbox_reader {
public:
  explicit queue_reader(std::unique_ptr<targets::consumer> from)
      : consumer_{std::move(from)} {}

  std::vector<store::outbox_row>
  read(const store::outbox_limits& limits,
       std::span<const std::string> /*failed*/) override {
    consumer_->keep_alive();
    if (held_.empty())
      receive();
    std::vector<store::outbox_row> out;
    out.reserve(std::min(limits.rows, held_.size()));
    std::size_t bytes = 0;
    for (const auto& one : held_) {
      if (out.size() >= limits.rows || bytes >= limits.bytes)
        break;
      bytes += one.size;
      out.push_back(one.row);
    }
    return out;
  }

  void acknowledge(std::span<const std::string> published,
                   std::span<const std::string> failed) override {
    // A message that was sent twice has the same row id twice.
    std::unordered_multiset<std::string_view> ids{published.begin(),
                                                  published.end()};
    ids.insert(failed.begin(), failed.end());
    std::vector<targets::receipt> done;
    for (auto at = held_.begin(); at != held_.end() && !ids.empty();) {
      if (ids.extract(at->row.id).empty()) {
        ++at;
        continue;
      }
      done.push_back(std::move(at->ticket));
      at = held_.erase(at);
    }
    if (!done.empty())
      consumer_->acknowledge(done);
  }

  std::optional<store::outbox_row>
  find(const std::string& /*id*/,
       const store::outbox_limits& /*limits*/) override {
    return std::nullopt;
  }

  store::outbox_backlog
  backlog(std::span<const std::string> /*failed*/) override {
    consumer_->keep_alive();
    store::outbox_backlog out;
    out.lag = held_.empty() ? lag_at_receipt_ : age_of_oldest();
    return out;
  }

  std::vector<std::string> take_warnings() override {
    return consumer_->take_warnings();
  }

  void interrupt() override { consumer_->interrupt(); }

private:
  using milliseconds = std::chrono::milliseconds;

  struct held_message {
    targets::receipt ticket;
    std::size_t size;
    store::outbox_row row;
  };

  static std::chrono::sys_time<milliseconds> wall_time() {
    return std::chrono::floor<milliseconds>(std::chrono::system_clock::now());
  }

  void receive() {
    auto messages = consumer_->receive();
    const auto now = wall_time();
    for (auto& one : messages) {
      held_.push_back({one.ticket, one.body.size(), {}});
      held_.back().row = to_row(std::move(one), now);
    }
    lag_at_receipt_ = age_of_oldest();
  }

  milliseconds age_of_oldest() const {
    const auto now = wall_time();
    milliseconds age{0};
    for (const auto& one : held_)
      age = std::max(age, now - one.row.occurred_at.value_or(now));
    return age;
  }

  std::unique_ptr<targets::consumer> consumer_;
  std::list<held_message> held_; ///< what is left of one `receive`
  milliseconds lag_at_receipt_{0};
};

broker_settings broker_settings_of(const source_settings& source) {
  return {std::get<destination_url>(parse_destination(source.url)).servers,
          source.queue.target, source.queue.auth};
}

} // namespace

std::optional<targets::settings_error>
check_queue_settings(const source_settings& source) {
  constexpr std::string_view nested = "/target";
  auto settings = broker_settings_of(source);
  if (source.kind == source_kind::rabbitmq)
    settings.target.try_emplace("exchange"); // required of endpoints
  auto error = targets::broker_of(kind_of_url(source.url)).check(settings);
  if (error && error->pointer.starts_with(nested))
    error->pointer.erase(0, nested.size());
  return error;
}

std::unique_ptr<store::outbox_reader>
open_queue(const source_settings& source,
           const net::http_client_options& network) {
  const auto& queue = source.queue;
  const auto extras = std::make_shared<endpoint_extras>();
  if (!queue.certificate.empty())
    extras->identity = std::make_shared<client_identity>(
        client_identity{queue.certificate, queue.certificate_key, source.name});
  targets::consumer_settings settings{broker_settings_of(source), queue, extras,
                                      network};
  settings.network.search_domains = true; // the name is the operator's
  const auto open =
      source.kind == source_kind::rabbitmq ? targets::rabbitmq::open_consumer
      : source.kind == source_kind::kafka  ? targets::kafka::open_consumer
                                           : targets::sqs::open_consumer;
  return std::make_unique<queue_reader>(open(settings));
}

} // namespace postrider::sources
