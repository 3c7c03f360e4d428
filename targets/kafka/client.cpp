#include "targets/kafka/client.hpp"

#include "core/cloud_event.hpp"
#include "targets/broker_target.hpp"

namespace postrider::targets::kafka {

namespace {

/// The Kafka binding of CloudEvents has `ce_` and plain UTF-8, where HTTP has
/// `ce-` and percent-encoding. A record gets both.
owned<rd_kafka_headers_t> record_headers(const attempt_job& record) {
  constexpr std::string_view binding_prefix = "ce_";
  const bool is_cloud_event = record.to->format == "cloudevents-binary";
  const auto given = broker_headers(record);
  owned<rd_kafka_headers_t> out{rd_kafka_headers_new(given.size())};
  const auto add = [&out](std::string_view name, std::string_view value) {
    rd_kafka_header_add(out.get(), name.data(), std::ssize(name), value.data(),
                        std::ssize(value));
  };
  for (const auto& [name, value] : given) {
    if (!is_cloud_event || !name.starts_with(binding_prefix))
      add(name, value);
    if (is_cloud_event && name.starts_with(attribute_prefix))
      add(std::string{binding_prefix}.append(
              name.substr(attribute_prefix.size())),
          decode_attribute(value));
  }
  return out;
}

} // namespace

client::client(const producer_settings& settings,
               const std::function<void()>& wake)
    : wake_{wake},
      connections_{settings.node.options->guard.for_brokers(),
                   sasl_mechanism(*settings.to->broker), wake},
      login_{settings.to->broker->auth, settings.token_file,
             *settings.node.options, settings.to->extras.get()},
      handle_{
          open_handle(RD_KAFKA_PRODUCER, settings.properties(), connections_)},
      events_{rd_kafka_queue_get_main(handle_.get())} {
  rd_kafka_queue_cb_event_enable(
      events_.get(),
      [](rd_kafka_t*, void* self) { static_cast<client*>(self)->wake_(); },
      this);
}

client::~client() {
  rd_kafka_queue_cb_event_enable(events_.get(), nullptr, nullptr);
}

outcome client::produce(const std::string& topic, const attempt_job& record,
                        void* tag) {
  auto& known = topics_[topic];
  if (!known)
    known.reset(rd_kafka_topic_new(handle_.get(), topic.c_str(), nullptr));
  if (!known)
    return record_outcome(rd_kafka_last_error());

  // Not VTYPE_HEADER: librdkafka 2.0 frees those twice if the topic is missing.
  auto headers = record_headers(record);
  std::vector<rd_kafka_vu_t> fields;
  const auto add = [&fields](rd_kafka_vtype_t type) -> auto& {
    auto& field = fields.emplace_back();
    field.vtype = type;
    return field.u;
  };
  // librdkafka changes neither the key nor the value.
  const auto add_bytes = [&add](rd_kafka_vtype_t type, const std::string& it) {
    add(type).mem = {const_cast<char*>(it.data()), it.size()};
  };
  add(RD_KAFKA_VTYPE_RKT).rkt = known.get();
  add(RD_KAFKA_VTYPE_OPAQUE).ptr = tag;
  add_bytes(RD_KAFKA_VTYPE_VALUE, *record.body);
  if (!record.route.empty())
    add_bytes(RD_KAFKA_VTYPE_KEY, record.route);
  auto* passed = add(RD_KAFKA_VTYPE_HEADERS).headers = headers.release();
  auto* error = rd_kafka_produceva(handle_.get(), fields.data(), fields.size());
  if (!error)
    return {};
  headers.reset(passed); // librdkafka owns them only on success
  const auto code = rd_kafka_error_code(error);
  rd_kafka_error_destroy(error);
  return failure().value_or(record_outcome(code));
}

std::vector<delivery_report> client::poll() {
  login_.renew(handle_.get(), connections_);
  std::vector<delivery_report> out;
  // The first test keeps us from waiting for a lock that is being held up.
  while (!connections_.has_too_many_brokers()) {
    const owned<rd_kafka_event_t> event{rd_kafka_queue_poll(events_.get(), 0)};
    if (!event)
      break;
    if (rd_kafka_event_type(event.get()) == RD_KAFKA_EVENT_ERROR)
      connections_.note_error(rd_kafka_event_error(event.get()),
                              rd_kafka_event_error_string(event.get()));
    else if (rd_kafka_event_type(event.get()) == RD_KAFKA_EVENT_DR)
      while (const auto* report = rd_kafka_event_message_next(event.get()))
        out.push_back({report->_private, outcome_of(*report)});
  }
  return out;
}

outcome client::outcome_of(const rd_kafka_message_t& report) const {
  if (report.err == RD_KAFKA_RESP_ERR_NO_ERROR)
    return {};
  if (auto fatal = failure())
    return std::move(*fatal);
  if (report.err == RD_KAFKA_RESP_ERR__MSG_TIMED_OUT
      && rd_kafka_message_status(&report) == RD_KAFKA_MSG_STATUS_NOT_PERSISTED)
    return connections_.recent_error().value_or(
        outcome{attempt_error::broker_unavailable,
                "the partition has no leader or too few in-sync replicas"});
  return record_outcome(report.err);
}

std::optional<outcome> client::failure() const {
  if (connections_.has_too_many_brokers())
    return outcome{attempt_error::broker_unavailable,
                   "the cluster advertises more than "
                       + std::to_string(max_brokers) + " brokers"};
  const auto code = rd_kafka_fatal_error(handle_.get(), nullptr, 0);
  if (code == RD_KAFKA_RESP_ERR_NO_ERROR)
    return std::nullopt;
  auto out = record_outcome(code);
  if (out.error == attempt_error::broker_rejected) // not one record's doing
    out.error = attempt_error::broker_nack;
  return out;
}

} // namespace postrider::targets::kafka
