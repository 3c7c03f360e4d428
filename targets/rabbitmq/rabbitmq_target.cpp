#include "targets/rabbitmq/rabbitmq_target.hpp"

#include "core/original_type.hpp"
#include "targets/rabbitmq/connection.hpp"

#include <mutex>
#include <utility>

namespace postrider::targets {

namespace {

using rabbitmq::steady;

/// For each worker. Beyond it, an idle one is closed or the delivery deferred.
constexpr std::size_t max_amqp_connections = 512;

std::string connection_key(const endpoint& to) {
  const auto& server = *to.target;
  std::string key = server.authority() + (server.tls ? "+tls" : "");
  for (const auto& part :
       {server.target, member_or(to.broker->auth, "username"),
        member_or(to.broker->auth, "password"),
        to.extras && to.extras->identity ? to.extras->identity->id : "",
        to.extras && to.extras->authorities ? to.extras->authorities->id : ""})
    key.append(1, '\0').append(part);
  return key;
}

class rabbitmq_sender final : public sender {
public:
  explicit rabbitmq_sender(std::shared_ptr<net::http_client> loop)
      : loop_{std::move(loop)} {}
  ~rabbitmq_sender() override { shut_down(); }
  rabbitmq_sender(const rabbitmq_sender&) = delete;
  rabbitmq_sender& operator=(const rabbitmq_sender&) = delete;

  void send(std::vector<attempt_job> jobs) override {
    {
      const std::lock_guard lock{mutex_};
      if (!stopped_) {
        if (inbox_.empty())
          loop_->later([this] { take_inbox(); });
        std::ranges::move(jobs, std::back_inserter(inbox_));
        return;
      }
    }
    cancel(jobs);
  }

  void stop() override { shut_down(); }

private:
  static void cancel(std::vector<attempt_job>& jobs) {
    for (auto& job : jobs)
      finish(job, steady::now(), attempt_error::cancelled);
  }

  /// The loop ends its streams, and with them the jobs of the connections.
  void shut_down() {
    {
      const std::lock_guard lock{mutex_};
      stopped_ = true;
    }
    loop_->stop();
    auto jobs = drain();
    cancel(jobs);
  }

  std::vector<attempt_job> drain() {
    const std::lock_guard lock{mutex_};
    return std::exchange(inbox_, {});
  }

  void take_inbox() {
    const auto now = steady::now();
    endpoint_ptr last;
    std::shared_ptr<rabbitmq::connection> via;
    for (auto& job : drain()) {
      if (job.to != last)
        via = connection_for(job);
      last = job.to;
      if (via)
        via->publish(std::move(job), now);
      else
        finish(job, now, attempt_error::local_resources,
               "too many broker connections are in use");
    }
  }

  std::shared_ptr<rabbitmq::connection> connection_for(const attempt_job& job) {
    auto key = connection_key(*job.to);
    const auto [first, last] = connections_.equal_range(key);
    for (auto at = first; at != last; ++at)
      if (!at->second->retired())
        return at->second;
    std::erase_if(connections_,
                  [](const auto& each) { return each.second->closed(); });
    if (connections_.size() >= max_amqp_connections
        && std::ranges::none_of(connections_, [](const auto& each) {
             return each.second->close_if_idle();
           }))
      return nullptr;
    auto made = std::make_shared<rabbitmq::connection>();
    made->start(*loop_, job);
    return connections_.emplace(std::move(key), std::move(made))->second;
  }

  std::shared_ptr<net::http_client> loop_;
  /// Of the loop's thread. A retired connection stays until it has closed.
  std::multimap<std::string, std::shared_ptr<rabbitmq::connection>>
      connections_;
  std::mutex mutex_;
  std::vector<attempt_job> inbox_;
  bool stopped_ = false;
};

/// Replaces `{type}` and `{tenant}`; nothing if there is any other brace.
std::optional<std::string> fill_routing_key(std::string_view pattern,
                                            std::string_view type,
                                            std::string_view tenant) {
  std::string out;
  while (!pattern.empty()) {
    std::string_view used = pattern.substr(0, 1);
    if (pattern.starts_with("{type}")) {
      used = "{type}";
      out += type;
    } else if (pattern.starts_with("{tenant}")) {
      used = "{tenant}";
      out += tenant;
    } else if (used == "{" || used == "}") {
      return std::nullopt;
    } else {
      out += used;
    }
    pattern.remove_prefix(used.size());
  }
  return out;
}

/// An outbox row's `order.line-item` has the type `order.line_item`, but queues
/// are bound to the former.
std::string_view type_as_written(const event_content& event) {
  const auto name = find_header(event.headers, original_type_header);
  const auto maps_to = [](char written, char mapped) {
    return written == mapped || mapped == '_';
  };
  return name && std::ranges::equal(*name, event.type, maps_to) ? *name
                                                                : event.type;
}

std::optional<settings_error>
check_amqp_choices(const broker_settings& settings) {
  const auto& target = settings.target;
  const auto id = member_or(target, "message_id", "delivery");
  if (id != "delivery" && id != "event_key")
    return settings_error{"/target/message_id",
                          "must be delivery or event_key"};
  const auto unroutable = member_or(target, "unroutable", "retry");
  if (unroutable != "retry" && unroutable != "fail" && unroutable != "drop")
    return settings_error{"/target/unroutable", "must be retry, fail or drop"};
  if (!target.contains("exchange_type"))
    return std::nullopt;
  // An unknown type would close the connection, which other endpoints share.
  const auto type = member_or(target, "exchange_type");
  if (type != "topic" && type != "direct" && type != "fanout"
      && type != "headers")
    return settings_error{"/target/exchange_type",
                          "must be topic, direct, fanout or headers"};
  if (rabbitmq::exchange_of(settings).empty())
    return settings_error{"/target/exchange_type",
                          "cannot be set for the default exchange"};
  return std::nullopt;
}

class amqp_target final : public broker_target {
public:
  std::optional<settings_error>
  check(const broker_settings& settings) const override {
    const auto& target = settings.target;
    const auto& server = settings.servers.front();
    if (!rabbitmq::vhost_of(server))
      return settings_error{"/url",
                            "the path must be /VHOST or /VHOST/EXCHANGE, each "
                            "of up to 255 bytes; write / in them as %2F"};
    if (auto error =
            unknown_setting(target, {"exchange", "routing_key", "message_id",
                                     "exchange_type", "unroutable"}))
      return error;
    if (!target.contains("exchange") && rabbitmq::exchange_of(settings).empty())
      return settings_error{"/target",
                            "must name the `exchange`, such as app.events; an "
                            "empty name is the default exchange"};
    for (const auto& [name, value] : target)
      if (value.size() > 255)
        return settings_error{"/target/" + name, "must have at most 255 bytes"};
    if (!fill_routing_key(member_or(target, "routing_key"), "", ""))
      return settings_error{"/target/routing_key",
                            "can contain only the placeholders {type} and "
                            "{tenant}"};
    if (auto error = check_amqp_choices(settings))
      return error;
    const auto auth = member_or(settings.auth, "type");
    if (auth != "basic" && !(auth.empty() && server.tls))
      return settings_error{"/auth", "must be of type basic, with the user "
                                     "name and password for RabbitMQ"};
    return std::nullopt;
  }

  std::unique_ptr<sender>
  make_sender(std::shared_ptr<net::http_client> loop) const override {
    return std::make_unique<rabbitmq_sender>(std::move(loop));
  }

private:
  std::string route(const attempt_context& attempt,
                    const event_content& event) const override {
    return fill_routing_key(
               member_or(attempt.to.broker->target, "routing_key", "{type}"),
               type_as_written(event), attempt.to.tenant)
        .value_or(event.type);
  }
};

} // namespace

const broker_target& rabbitmq_target() {
  static const amqp_target instance;
  return instance;
}

} // namespace postrider::targets
