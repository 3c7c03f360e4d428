#include "sources/queue/queue_reader.hpp"

#include "core/grant.hpp"
#include "sources/queue/message_row.hpp"
#include "store/sources/source_journal.hpp"
#include "targets/kafka/consumer.hpp"
#include "targets/rabbitmq/consumer.hpp"
#include "targets/sqs/consumer.hpp"

#include <algorithm>
#include <future>
#include <list>
#include <unordered_set>
#include <utility>

namespace postrider::sources {

namespace {

/// For Kafka, a backlog's next batch is prepared on another thread while the
/// current one is published.
///
/// RabbitMQ and SQS take back a message that stays unacknowledged, and after
/// some repetitions drop it. So whenever the source stops or is slow, for
/// whatever reason, the messages that it holds are stored and acknowledged. No
/// others are taken until those have been read from the store.
class queue_reader final : public store::outbox_reader {
public:
  queue_reader(std::unique_ptr<targets::consumer> from, source_kind kind)
      : consumer_{std::move(from)}, is_log_{kind == source_kind::kafka} {}
  queue_reader(const queue_reader&) = delete;
  queue_reader& operator=(const queue_reader&) = delete;
  ~queue_reader() override {
    if (next_.valid())
      consumer_->interrupt();
  }

  void start(store::source_journal* journal) override {
    if (journal == nullptr)
      throw std::logic_error{"a queue source needs a journal"};
    journal_ = journal;
    checkpoint_ = journal_->checkpoint();
    consumer_->resume(checkpoint_);
  }

  void finish() override { record_progress(true); }

  std::vector<store::outbox_row>
  read(const store::outbox_limits& limits,
       std::span<const std::string> /*failed*/) override {
    keep_alive();
    auto stored = parked()->first(
        no_tenant, {std::min(limits.rows, min_backlog), limits.bytes});
    stored_since_ = stored.empty() ? std::nullopt : stored[0].occurred_at;
    reads_stored_ = !stored.empty();
    if (reads_stored_)
      return stored;
    if (!held_.empty())
      return first_rows(held_, limits);
    auto batch = next_.valid() ? next_.get() : receive(limits);
    held_ = std::move(batch.messages);
    progressed_at_ = clock::now();
    lag_at_receipt_ = age_of_oldest();
    record_progress(); // before an acknowledgement can hide a gap
    if (is_log_ && held_.size() >= min_backlog)
      next_ =
          std::async(std::launch::async, &queue_reader::receive, this, limits);
    return batch.rows.size() <= limits.rows ? std::move(batch.rows)
                                            : first_rows(held_, limits);
  }

  void acknowledge(std::span<const std::string> published,
                   std::span<const std::string> failed) override {
    if (reads_stored_)
      return parked()->remove(no_tenant, published.size() + failed.size());
    // A message that was sent twice has the same row id twice.
    std::unordered_multiset<std::string_view> ids{published.begin(),
                                                  published.end()};
    ids.insert(failed.begin(), failed.end());
    record_progress();
    std::vector<targets::receipt> done;
    std::size_t bytes = 0;
    for (auto at = held_.begin(); at != held_.end() && !ids.empty();) {
      if (ids.extract(at->row.id).empty()) {
        ++at;
        continue;
      }
      done.push_back(std::move(at->ticket));
      bytes += at->size;
      at = held_.erase(at);
    }
    if (!done.empty())
      idle_consumer().acknowledge(done);
    // At that pace the rest of a large prefetch follows soon.
    if (held_.empty() || done.size() >= 100 || bytes >= std::size_t{1} << 20)
      progressed_at_ = clock::now();
  }

  std::optional<store::outbox_row>
  find(const std::string& /*id*/,
       const store::outbox_limits& /*limits*/) override {
    return std::nullopt;
  }

  store::outbox_backlog
  backlog(std::span<const std::string> /*failed*/) override {
    keep_alive();
    if (!is_log_ && clock::now() - progressed_at_ >= max_hold)
      store_unacknowledged();
    store::outbox_backlog out;
    out.lag = stored_since_   ? wall_time() - *stored_since_
              : held_.empty() ? lag_at_receipt_
                              : age_of_oldest();
    return out;
  }

  store::parking* parked() override { return &journal_->parked(); }

  std::vector<std::string> take_warnings() override {
    return std::exchange(warnings_, {});
  }

  void interrupt() override { consumer_->interrupt(); }

private:
  using milliseconds = std::chrono::milliseconds;

  using clock = std::chrono::steady_clock;

  static constexpr std::size_t min_backlog = 1000;
  static constexpr milliseconds max_hold{500};
  static constexpr milliseconds checkpoint_interval{5'000};
  inline static const std::string no_tenant;

  struct held_message {
    targets::receipt ticket;
    std::size_t size = 0;
    store::outbox_row row;
  };

  struct received_batch {
    std::list<held_message> messages;
    std::vector<store::outbox_row> rows; ///< copies of the first ones
  };

  static std::chrono::sys_time<milliseconds> wall_time() {
    return std::chrono::floor<milliseconds>(std::chrono::system_clock::now());
  }

  static std::vector<store::outbox_row>
  first_rows(const std::list<held_message>& messages,
             const store::outbox_limits& limits) {
    std::vector<store::outbox_row> out;
    out.reserve(std::min(limits.rows, messages.size()));
    std::size_t bytes = 0;
    for (const auto& one : messages) {
      if (out.size() >= limits.rows || bytes >= limits.bytes)
        break;
      bytes += one.size;
      out.push_back(one.row);
    }
    return out;
  }

  /// A consumer is for one thread at a time.
  targets::consumer& idle_consumer() {
    if (next_.valid())
      next_.wait();
    return *consumer_;
  }

  void keep_alive() {
    record_progress();
    idle_consumer().keep_alive();
  }

  /// A position is recorded only after any gap before it.
  void record_progress(bool is_last = false) {
    auto& consumer = idle_consumer();
    std::ranges::move(consumer.take_notices(), std::back_inserter(notices_));
    for (; !notices_.empty(); notices_.erase(notices_.begin())) {
      const auto& [text, is_loss] = notices_.front();
      is_loss ? journal_->record_loss(text) : journal_->record_warning(text);
      warnings_.push_back(text);
    }
    if (!is_last && clock::now() - checkpoint_at_ < checkpoint_interval)
      return;
    if (auto reached = consumer.position(); reached != checkpoint_) {
      journal_->record_checkpoint(reached);
      checkpoint_ = std::move(reached);
      checkpoint_at_ = clock::now();
    }
  }

  void store_unacknowledged() {
    if (!parked()->is_available())
      return;
    held_.splice(held_.end(), to_held(idle_consumer().pause()));
    while (!held_.empty()) {
      const auto rows = first_rows(held_, {});
      std::vector<store::parked_row> waiting;
      waiting.reserve(rows.size());
      for (const auto& row : rows)
        waiting.push_back({no_tenant, &row});
      parked()->add(waiting);
      if (!stored_since_)
        stored_since_ = rows.front().occurred_at;
      std::vector<targets::receipt> done;
      for (; done.size() < rows.size(); held_.pop_front())
        done.push_back(std::move(held_.front().ticket));
      idle_consumer().acknowledge(done);
    }
  }

  static std::list<held_message>
  to_held(std::vector<targets::queue_message> messages) {
    const auto now = wall_time();
    std::list<held_message> out;
    for (auto& one : messages) {
      out.push_back({one.ticket, one.body.size(), {}});
      out.back().row = to_row(std::move(one), now);
    }
    return out;
  }

  received_batch receive(const store::outbox_limits& limits) {
    received_batch out{to_held(consumer_->receive()), {}};
    out.rows = first_rows(out.messages, limits);
    return out;
  }

  milliseconds age_of_oldest() const {
    const auto now = wall_time();
    milliseconds age{0};
    for (const auto& one : held_)
      age = std::max(age, now - one.row.occurred_at.value_or(now));
    return age;
  }

  std::unique_ptr<targets::consumer> consumer_;
  bool is_log_; ///< the broker does not mind how long a consumer takes
  store::source_journal* journal_ = nullptr;
  std::vector<targets::consumer_notice> notices_; ///< not yet recorded
  queue_position checkpoint_;
  clock::time_point checkpoint_at_;
  clock::time_point progressed_at_ = clock::now();
  bool reads_stored_ = false; ///< in the last `read`
  std::optional<std::chrono::sys_time<milliseconds>> stored_since_;
  std::vector<std::string> warnings_;
  std::list<held_message> held_; ///< what is left of one `receive`
  milliseconds lag_at_receipt_{0};
  std::future<received_batch> next_; ///< last, so that it ends first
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
  auto error = targets::check_broker(kind_of_url(source.url), settings);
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
                                      network, source_holder(source.name)};
  settings.network.search_domains = true; // the name is the operator's
  const auto open =
      source.kind == source_kind::rabbitmq ? targets::rabbitmq::open_consumer
      : source.kind == source_kind::kafka  ? targets::kafka::open_consumer
                                           : targets::sqs::open_consumer;
  return std::make_unique<queue_reader>(open(settings), source.kind);
}

} // namespace postrider::sources
