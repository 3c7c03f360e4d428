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
    if (prefetch_ != settings_.queue.prefetch)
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
    // A queue with `x-expires` is deleted once it has had no consumer for that
    // long. For a quorum queue, only consuming counts as use.
    constexpr std::chrono::seconds visit_interval{20};
    const bool was_consuming = prefetch_ > 0;
    consume(0);
    const bool is_unused = count().consumers == 0;
    was_empty_ = false;
    auto out = take({});
    if (was_consuming)
      next_visit_ = std::chrono::steady_clock::now() + visit_interval;
    else if (is_unused && std::chrono::steady_clock::now() >= next_visit_)
      consume(1); // until the next call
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
  /// Not AMQP's exclusive flag, which quorum queues ignore and queues with a
  /// single active consumer refuse.
  void subscribe() {
    consume(0);
    // The round trip lets the broker requeue what a cancelled consumer missed.
    const auto consumers = count().consumers;
    // After a pause, the count may still include that consumer.
    if (settings_.queue.exclusive && consumers > 0 && !has_subscribed_)
      throw consumer_error{
          "the queue has another consumer, which may hold earlier messages "
          "(stop it, or set exclusive = false)"};
    consume(settings_.queue.prefetch);
  }

  /// Replaces the current consumer, or with 0 only cancels it.
  void consume(std::size_t prefetch) {
    if (std::exchange(prefetch_, prefetch) > 0)
      loop_.later([this] { link_->cancel(); });
    if (prefetch == 0)
      return;
    has_subscribed_ = true;
    loop_.later([this, prefetch] { link_->consume(prefetch); });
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
  std::size_t prefetch_ = 0; ///< of the current consumer
  std::chrono::steady_clock::time_point next_visit_;
  bool has_subscribed_ = false;
  bool was_empty_ = false;
};

} // namespace

std::unique_ptr<consumer> open_consumer(const consumer_settings& settings) {
  auto out = std::make_unique<amqp_consumer>(settings);
  out->connect();
  return out;
}

} // namespace postrider::targets::rabbitmq
