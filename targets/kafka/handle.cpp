#include "targets/kafka/handle.hpp"

#include <array>
#include <stdexcept>

namespace postrider::targets::kafka {

owned<rd_kafka_t> open_handle(rd_kafka_type_t type,
                              const property_list& properties,
                              connections& guarded) {
  owned<rd_kafka_conf_t> config{rd_kafka_conf_new()};
  std::array<char, 512> error{}; // not shown: it may quote a value
  for (const auto& [name, value] : properties)
    if (rd_kafka_conf_set(config.get(), name, value.c_str(), error.data(),
                          error.size())
        != RD_KAFKA_CONF_OK)
      throw std::runtime_error{std::string{"librdkafka refused "} + name};
  rd_kafka_conf_set_log_cb(config.get(), nullptr);
  rd_kafka_conf_set_events(config.get(),
                           RD_KAFKA_EVENT_DR | RD_KAFKA_EVENT_ERROR);
  guarded.attach(config.get());
  auto* given = config.release(); // the handle owns it, if there is one
  owned<rd_kafka_t> out{rd_kafka_new(type, given, error.data(), error.size())};
  if (out)
    return out;
  config.reset(given);
  throw std::runtime_error{
      std::string_view{error.data()}.starts_with("ssl.")
          ? "could not load http.ca_file or the client certificate"
          : "could not create a Kafka client"};
}

} // namespace postrider::targets::kafka
