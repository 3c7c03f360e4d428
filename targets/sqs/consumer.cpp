#include "targets/sqs/consumer.hpp"

#include "core/json/json_writer.hpp"
#include "targets/sqs/key_cache.hpp"
#include "targets/sqs/queue.hpp"
#include "targets/sqs/request.hpp"
#include "targets/sqs/response.hpp"
#include "targets/sqs/retention_watch.hpp"

#include <atomic>
#include <future>
#include <thread>

namespace postrider::targets::sqs {

namespace {

net::http_client_options for_receiving(net::http_client_options options) {
  // Ten messages of 1 MiB, with every byte escaped.
  options.body_limit = options.excerpt_limit = std::size_t{64} << 20;
  options.await_body = true;
  return options;
}

class polling_consumer final : public consumer {
public:
  explicit polling_consumer(consumer_settings settings)
      : settings_{std::move(settings)},
        loop_{for_receiving(settings_.network)} {
    auto json = about_queue();
    json.key("AttributeNames").raw(R"(["MessageRetentionPeriod"])");
    const auto response = await(call("GetQueueAttributes", json));
    retention_ = read_retention(response, keys_);
  }
  polling_consumer(const polling_consumer&) = delete;
  polling_consumer& operator=(const polling_consumer&) = delete;

  ~polling_consumer() override {
    try {
      if (!held_.empty())
        call_for_each("ChangeMessageVisibilityBatch", held_, 0)
            .wait_for(5 * consumer_wait);
    } catch (const std::exception&) {
      held_.clear(); // their visibility timeout returns them
    }
  }

  void resume(const queue_position& from) override {
    if (!retention_)
      return;
    const bool is_known = from.stream == queue_url(settings_.broker)
                          && from.positions.size() == 1;
    watch_.emplace(*retention_,
                   is_known ? retention_watch::time{std::chrono::milliseconds{
                       from.positions[0]}}
                            : wall_time());
  }

  queue_position position() const override {
    if (!watch_)
      return {};
    return {queue_url(settings_.broker),
            {watch_->read_until().time_since_epoch().count()}};
  }

  std::vector<queue_message> receive() override {
    const auto until = clock::now() + consumer_wait;
    if (!poll_.valid())
      start_poll();
    if (was_empty_ && poll_.wait_until(until) != std::future_status::ready)
      return {};
    auto out = finish_poll();
    if (was_empty_) // an emulator may not support long polling
      std::this_thread::sleep_until(until);
    return out;
  }

  std::vector<queue_message> pause() override {
    if (!poll_.valid()
        || poll_.wait_for(std::chrono::seconds{0}) != std::future_status::ready)
      return {};
    return finish_poll();
  }

  void acknowledge(std::span<const receipt> done) override {
    require_each(call_for_each("DeleteMessageBatch", done, std::nullopt),
                 done.size());
    held_.erase(held_.begin(), held_.begin() + std::ssize(done));
  }

  void keep_alive() override {
    const auto timeout = settings_.queue.visibility_timeout;
    if (held_.empty() || clock::now() - hidden_at_ < timeout / 3)
      return;
    hidden_at_ = clock::now();
    require_each(
        call_for_each("ChangeMessageVisibilityBatch", held_, timeout.count()),
        held_.size());
  }

  std::vector<consumer_notice> take_notices() override {
    check_retention();
    return std::exchange(notices_, {});
  }

  void interrupt() override { interrupted_ = true; }

private:
  using clock = std::chrono::steady_clock;
  using pending_response = std::future<attempt_result>;

  static retention_watch::time wall_time() {
    return std::chrono::floor<std::chrono::milliseconds>(
        std::chrono::system_clock::now());
  }

  void check_retention() {
    if (auto loss = watch_ ? watch_->check(wall_time()) : std::nullopt)
      notices_.push_back(*std::move(loss));
  }

  std::vector<queue_message> finish_poll() {
    auto out = read_messages(await(std::exchange(poll_, {})), keys_);
    for (const auto& one : out)
      held_.push_back(one.ticket);
    hidden_at_ = clock::now();
    was_empty_ = out.empty();
    check_retention();
    if (watch_)
      watch_->note_batch(out, wall_time());
    return out;
  }

  void start_poll() {
    const auto& queue = settings_.queue;
    auto json = about_queue();
    json.key("MaxNumberOfMessages")
        .number(static_cast<std::int64_t>(queue.prefetch));
    json.key("VisibilityTimeout").number(queue.visibility_timeout.count());
    // Not the maximum of 20: a poll that we abandon can still take messages.
    json.key("WaitTimeSeconds").number(was_empty_ ? 5 : 1);
    json.key("AttributeNames").raw(R"(["All"])");
    json.key("MessageAttributeNames").raw(R"(["All"])");
    poll_ = call("ReceiveMessage", json);
  }

  api::json_writer about_queue() const {
    api::json_writer json;
    json.begin_object().key("QueueUrl").string(queue_url(settings_.broker));
    return json;
  }

  void renew_keys() {
    const auto promise = std::make_shared<std::promise<aws_keys>>();
    auto pending = promise->get_future();
    cache_->get(loop_, settings_.holder, settings_.broker,
                [promise](const aws_keys& keys) { promise->set_value(keys); });
    auto keys = await(std::move(pending));
    if (keys.auth.empty())
      throw consumer_error{attempt_error::broker_auth, keys.error};
    keys_ = std::move(keys.auth);
  }

  pending_response call(const std::string& action, api::json_writer& json) {
    renew_keys();
    auto request = signed_request(settings_.broker, keys_, action,
                                  json.end_object().take());
    request.timeout = consumer_timeout;
    request.extras = settings_.extras;
    const auto promise = std::make_shared<std::promise<attempt_result>>();
    auto out = promise->get_future();
    loop_.send(std::move(request), [promise](attempt_result result) {
      promise->set_value(std::move(result));
    });
    return out;
  }

  pending_response
  call_for_each(const std::string& action, std::span<const receipt> messages,
                std::optional<std::int64_t> visibility_timeout) {
    auto json = about_queue();
    json.key("Entries").begin_array();
    for (std::size_t i = 0; i < messages.size(); ++i) {
      json.begin_object().key("Id").string(std::to_string(i));
      json.key("ReceiptHandle").string(messages[i].handle);
      if (visibility_timeout)
        json.key("VisibilityTimeout").number(*visibility_timeout);
      json.end_object();
    }
    return call(action, json.end_array());
  }

  template <class Result>
  Result await(std::future<Result> response) const {
    while (response.wait_for(consumer_wait) != std::future_status::ready)
      if (interrupted_)
        throw consumer_error{attempt_error::cancelled, {}};
    return response.get();
  }

  void require_each(pending_response response, std::size_t count) const {
    std::vector<std::string> ids(count);
    for (std::size_t i = 0; i < count; ++i)
      ids[i] = std::to_string(i);
    const auto result = read_response(await(std::move(response)), ids, keys_);
    for (const auto& [error, detail] : result.entries)
      if (error != attempt_error::none)
        throw consumer_error{error, detail};
  }

  const consumer_settings settings_;
  net::http_client loop_;
  std::shared_ptr<key_cache> cache_ = std::make_shared<key_cache>();
  auth_members keys_; ///< of the latest request
  std::optional<std::chrono::seconds> retention_;
  std::optional<retention_watch> watch_;
  std::vector<consumer_notice> notices_;
  pending_response poll_;
  std::vector<receipt> held_;
  clock::time_point hidden_at_;
  bool was_empty_ = false;
  std::atomic<bool> interrupted_ = false;
};

} // namespace

std::unique_ptr<consumer> open_consumer(const consumer_settings& settings) {
  return std::make_unique<polling_consumer>(settings);
}

} // namespace postrider::targets::sqs
