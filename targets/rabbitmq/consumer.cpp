#include "targets/rabbitmq/consumer.hpp"

#include "targets/rabbitmq/subscription.hpp"

#include <utility>

namespace postrider::targets::rabbitmq {

namespace {

class amqp_consumer final : public consumer {
public:
  explicit amqp_consumer(consumer_settings settings)
      : settings_{std::move(settings)}, loop_{settings_.network} {}
  amqp_consumer(const amqp_consumer&) = delete;
  amqp_consumer& operator=(const amqp_consumer&) = delete;

  /// Only an orderly close ensures that the last acknowledgement counts.
  ~amqp_consumer() override {
    loop_.later([this] { link_->close(); });
    std::unique_lock lock{inbox_.mutex};
    inbox_.changed.wait_for(lock, std::chrono::seconds{1},
                            [this] { return !inbox_.error.empty(); });
    lock.unlock();
    loop_.stop();
  }

  void connect() {
    counts_after([this] { link_->start(loop_); });
  }

  std::vector<queue_message> receive() override {
    if (!is_receiving_)
      subscribe();
    auto out = take(consumer_wait);
    // Silence may also mean that the broker is slow.
    if (out.empty() && !was_empty_)
      out = take(count().ready > 0 ? 20 * consumer_wait
                                   : std::chrono::milliseconds{0});
    was_empty_ = out.empty();
    return out;
  }

  std::vector<queue_message> pause() override {
    if (!is_classic_)
      is_classic_ = finds_classic_queue();
    auto out = *is_classic_ ? pause_classic() : pause_quorum();
    is_receiving_ = false;
    was_empty_ = false;
    return out;
  }

  void acknowledge(std::span<const receipt> done) override {
    loop_.later(
        [this, tag = done.back().position] { link_->acknowledge_up_to(tag); });
    keep_alive();
  }

  void keep_alive() override {
    const std::lock_guard lock{inbox_.mutex};
    throw_if_ended();
  }

  void interrupt() override {
    loop_.later([this] { link_->on_closed(attempt_error::cancelled, {}); });
  }

private:
  /// AMQP does not tell the type of a queue, but RabbitMQ names it when it
  /// refuses an argument. That ends a connection, so another one is used.
  bool finds_classic_queue() const {
    try {
      amqp_consumer probe{settings_};
      probe.connect();
      probe.loop_.later([&probe] { probe.link_->consume_as_stream(); });
      probe.count();
    } catch (const consumer_error& error) {
      return std::string_view{error.what()}.ends_with("rabbit_classic_queue");
    }
    return false;
  }

  /// An auto-delete queue is deleted with its last consumer, so one stays. Its
  /// message is returned before `consumer_timeout` can pass: a classic queue
  /// has no delivery limit, and puts it back in its place.
  std::vector<queue_message> pause_classic() {
    if (is_receiving_) {
      consume(1);
      return take({});
    }
    count(); // renews `x-expires`, also before the first `receive`
    for (const auto& one : take({}))
      loop_.later([this, tag = one.ticket.position] { link_->requeue(tag); });
    return {};
  }

  /// A queue with `x-expires` is deleted once it has had no consumer for that
  /// long. For a quorum queue, only consuming counts as use.
  std::vector<queue_message> pause_quorum() {
    constexpr std::chrono::seconds visit_interval{20};
    const bool was_consuming = consumer_.has_value();
    consume(0);
    const bool is_unused = count().consumers == 0;
    auto out = take({});
    if (was_consuming)
      next_visit_ = std::chrono::steady_clock::now() + visit_interval;
    else if (is_unused && std::chrono::steady_clock::now() >= next_visit_)
      consume(1); // until the next call
    return out;
  }

  /// Not AMQP's exclusive flag, which quorum queues ignore and queues with a
  /// single active consumer refuse.
  void subscribe() {
    if (!is_classic_.value_or(false))
      consume(0);
    // The round trip lets a quorum queue requeue what that consumer missed.
    const auto consumers = count().consumers;
    // After a pause, the count may still include that consumer.
    if (settings_.queue.exclusive && consumers > 0 && consumers_added_ == 0)
      throw consumer_error{
          "the queue has another consumer, which may hold earlier messages "
          "(stop it, or set exclusive = false)"};
    consume(settings_.queue.prefetch);
    is_receiving_ = true;
  }

  /// Adds a consumer, unless `prefetch` is 0, and then cancels the current one.
  /// On return, the inbox has all that the cancelled one will get.
  void consume(std::size_t prefetch) {
    const auto previous = std::exchange(consumer_, std::nullopt);
    if (prefetch > 0) {
      consumer_ = ++consumers_added_;
      loop_.later([this, added = *consumer_, prefetch] {
        link_->consume(added, prefetch);
      });
    }
    if (previous)
      counts_after([this, previous] { link_->cancel(*previous); });
  }

  subscription_inbox::queue_counts count() {
    return counts_after([this] { link_->count(); });
  }

  subscription_inbox::queue_counts counts_after(std::function<void()> request) {
    loop_.later(std::move(request));
    std::unique_lock lock{inbox_.mutex};
    inbox_.changed.wait_for(lock, consumer_timeout, [this] {
      return inbox_.counts || !inbox_.error.empty();
    });
    throw_if_ended();
    if (const auto counts = std::exchange(inbox_.counts, std::nullopt))
      return *counts;
    throw consumer_error{attempt_error::timeout_response,
                         "the broker did not respond"};
  }

  std::vector<queue_message> take(std::chrono::milliseconds wait) {
    std::unique_lock lock{inbox_.mutex};
    inbox_.changed.wait_for(lock, wait, [this] {
      return !inbox_.messages.empty() || !inbox_.error.empty();
    });
    throw_if_ended();
    if (inbox_.messages.empty() && inbox_.overflowed)
      throw consumer_error{
          "the prefetched messages exceed 128 MiB (lower prefetch)"};
    inbox_.bytes = 0;
    return std::exchange(inbox_.messages, {});
  }

  void throw_if_ended() const {
    if (!inbox_.error.empty())
      throw consumer_error{inbox_.error};
  }

  const consumer_settings settings_;
  subscription_inbox inbox_;
  net::http_client loop_;
  /// Its socket must be destroyed before the loop.
  const std::shared_ptr<subscription> link_ =
      std::make_shared<subscription>(settings_, inbox_);
  std::optional<bool> is_classic_; ///< known from the first pause
  std::optional<std::uint64_t> consumer_;
  std::uint64_t consumers_added_ = 0;
  std::chrono::steady_clock::time_point next_visit_;
  bool is_receiving_ = false; ///< `consumer_` has the full prefetch
  bool was_empty_ = false;
};

} // namespace

std::unique_ptr<consumer> open_consumer(const consumer_settings& settings) {
  auto out = std::make_unique<amqp_consumer>(settings);
  out->connect();
  return out;
}

} // namespace postrider::targets::rabbitmq
