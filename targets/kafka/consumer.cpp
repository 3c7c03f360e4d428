#include "targets/kafka/consumer.hpp"

#include "targets/kafka/bearer_login.hpp"
#include "targets/kafka/handle.hpp"
#include "targets/kafka/offset_book.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <set>
#include <utility>

namespace postrider::targets::kafka {

namespace {

constexpr std::size_t max_received_bytes = std::size_t{8} << 20;
constexpr std::size_t small_batch = 256;
constexpr std::chrono::seconds metadata_interval{5};
constexpr int consumer_wait_ms = consumer_wait.count();

property_list consumer_properties(const consumer_settings& settings) {
  property_list out{
      {"group.id", settings.queue.group},
      {"enable.auto.commit", "false"},
      {"enable.auto.offset.store", "false"},
      {"auto.offset.reset", "earliest"},
      {"isolation.level", "read_committed"},
      {"enable.partition.eof", "true"},
      {"check.crcs", "true"},
      {"log.queue", "true"},
      {"log.thread.name", "false"},
      {"log_level", "4"}, // warnings
      {"queued.min.messages", std::to_string(settings.queue.prefetch)},
      {"queued.max.messages.kbytes", "65536"},
      {"fetch.max.bytes", std::to_string(max_received_bytes)},
      {"fetch.wait.max.ms", std::to_string(consumer_wait_ms)},
      // How long a commit, and so closing, waits for a coordinator.
      {"session.timeout.ms", "6000"},
      {"socket.timeout.ms", "10000"},
  };
  add_connection_properties(settings.broker, settings.network.ca_file,
                            settings.extras.get(), out);
  return out;
}

std::string token_file_of(const consumer_settings& settings) {
  const auto* granted = find_grant(settings.network.grants.get(),
                                   settings.holder, settings.broker);
  return granted && wants_grant(settings.broker) ? granted->identity.token_file
                                                 : "";
}

std::string copy_bytes(const void* data, std::size_t size) {
  return data ? std::string{static_cast<const char*>(data), size} : "";
}

queue_message read_record(const rd_kafka_message_t& record,
                          const std::string& topic) {
  queue_message out;
  out.body = copy_bytes(record.payload, record.len);
  out.is_tombstone = record.payload == nullptr;
  out.ticket = {record.partition, record.offset};
  const auto partition = std::to_string(record.partition);
  out.properties = {{"message_id", topic + ':' + partition + ':'
                                       + std::to_string(record.offset)},
                    {"topic", topic},
                    {"partition", partition},
                    {"key", copy_bytes(record.key, record.key_len)}};
  out.sent_at.emplace(
      std::chrono::milliseconds{rd_kafka_message_timestamp(&record, nullptr)});
  rd_kafka_headers_t* headers = nullptr;
  if (rd_kafka_message_headers(&record, &headers) != RD_KAFKA_RESP_ERR_NO_ERROR)
    return out;
  const char* name = nullptr;
  const void* value = nullptr;
  std::size_t size = 0;
  while (
      rd_kafka_header_get_all(headers, out.headers.size(), &name, &value, &size)
      == RD_KAFKA_RESP_ERR_NO_ERROR)
    out.headers.push_back({name, copy_bytes(value, size)});
  return out;
}

/// Assigns itself every partition. The source's lease already selects one
/// reader, so the group only stores offsets and no rebalance delays a takeover.
/// Kafka expires the offsets of such a group, so `position` has them too.
class topic_consumer final : public consumer {
public:
  explicit topic_consumer(const consumer_settings& settings)
      : name_{settings.queue.name},
        group_{settings.queue.group},
        connections_{settings.network.guard.for_brokers(),
                     sasl_mechanism(settings.broker), [] {}},
        login_{settings.broker.auth, token_file_of(settings), settings.network,
               settings.extras.get()},
        handle_{open_handle(RD_KAFKA_CONSUMER, consumer_properties(settings),
                            connections_)},
        events_{rd_kafka_queue_get_main(handle_.get())},
        commits_{rd_kafka_queue_new(handle_.get())},
        topic_{rd_kafka_topic_new(handle_.get(), name_.c_str(), nullptr)} {
    if (!topic_)
      require_ok(rd_kafka_last_error(), "open the topic");
    require_ok(rd_kafka_set_log_queue(handle_.get(), events_.get()),
               "read the client's log");
    login_.renew(handle_.get(), connections_);
    count_partitions();
  }

  void resume(const queue_position& from) override {
    stream_ = fmt::format("{} {} {}", cluster_id(), name_, group_);
    if (from.stream == stream_)
      offsets_ = offset_book{from.positions};
    assign_new_partitions();
  }

  queue_position position() const override {
    return {stream_, offsets_.positions()};
  }

  std::vector<queue_message> receive() override {
    assign_new_partitions();
    const auto deadline = clock::now() + consumer_timeout;
    for (;;) {
      auto out = poll_records();
      if (!out.empty() || behind_.empty())
        return out;
      keep_waiting(deadline,
                   "read partition " + std::to_string(*behind_.begin()));
    }
  }

  void acknowledge(std::span<const receipt> done) override {
    for (const auto& one : done)
      offsets_.note_acknowledged(one.partition, one.position);
    commit();
  }

  void keep_alive() override {
    check_connections();
    if (clock::now() - counted_at_ >= metadata_interval) {
      count_partitions();
      for (const auto& [partition, offset] :
           group_offsets(0, offsets_.partitions()))
        offsets_.note_group_offset(partition, offset);
    }
    if (notices_.empty())
      commit();
  }

  std::vector<consumer_notice> take_notices() override {
    read_events();
    if (const auto vanished = offsets_.take_vanished(); !vanished.empty())
      notices_.push_back({fmt::format(
          "group {} has lost the offsets of {} partition(s), which Kafka "
          "expires after offsets.retention.minutes; continuing from those in "
          "Postrider's database, such as offset {} of partition {}",
          group_, vanished.size(), vanished.begin()->second,
          vanished.begin()->first)});
    return std::exchange(notices_, {});
  }

  void interrupt() override { interrupted_ = true; }

private:
  using clock = std::chrono::steady_clock;
  using partition_list = owned<rd_kafka_topic_partition_list_t>;

  partition_list list_of(const offset_map& offsets) const {
    partition_list out{rd_kafka_topic_partition_list_new(1)};
    for (const auto& [partition, offset] : offsets)
      rd_kafka_topic_partition_list_add(out.get(), name_.c_str(), partition)
          ->offset = offset;
    return out;
  }

  void commit() {
    const auto offsets = offsets_.take_commits();
    if (offsets.empty())
      return;
    const std::string action = "commit offsets";
    require_ok(rd_kafka_commit_queue(handle_.get(), list_of(offsets).get(),
                                     commits_.get(), nullptr, nullptr),
               action);
    const auto deadline = clock::now() + consumer_timeout;
    for (;;) {
      const owned<rd_kafka_event_t> result{
          rd_kafka_queue_poll(commits_.get(), consumer_wait_ms)};
      if (!result) {
        keep_waiting(deadline, action);
        continue;
      }
      require_ok(rd_kafka_event_error(result.get()), action);
      const auto* each = rd_kafka_event_topic_partition_list(result.get());
      for (int i = 0; each && i < each->cnt; ++i)
        require_ok(each->elems[i].err, action);
      return;
    }
  }

  /// Of the partitions from `first` to before `end`; negative for none.
  offset_map group_offsets(std::int32_t first, std::int32_t end) {
    const std::string action = "read the group's offsets";
    offset_map out;
    for (auto partition = first; partition < end; ++partition)
      out[partition] = RD_KAFKA_OFFSET_INVALID;
    if (out.empty())
      return out;
    const auto found = list_of(out);
    const auto deadline = clock::now() + consumer_timeout;
    for (int wait_ms = 1000;; wait_ms = 2500) {
      const auto code = rd_kafka_committed(handle_.get(), found.get(), wait_ms);
      if (code == RD_KAFKA_RESP_ERR_NO_ERROR)
        break;
      if (code == RD_KAFKA_RESP_ERR_GROUP_AUTHORIZATION_FAILED)
        require_ok(code, action);
      keep_waiting(deadline, action);
      std::this_thread::sleep_for(consumer_wait);
    }
    for (int i = 0; i < found->cnt; ++i) {
      require_ok(found->elems[i].err, action);
      out[found->elems[i].partition] = found->elems[i].offset;
    }
    return out;
  }

  /// From the metadata that `count_partitions` has read.
  std::string cluster_id() {
    char* id = rd_kafka_clusterid(handle_.get(), 1000);
    std::string out{id ? id : ""};
    rd_kafka_mem_free(handle_.get(), id);
    return out;
  }

  void count_partitions() {
    const std::string action = "look up the topic";
    const auto deadline = clock::now() + consumer_timeout;
    const rd_kafka_metadata_t* found = nullptr;
    for (int wait_ms = 1000;
         rd_kafka_metadata(handle_.get(), 0, topic_.get(), &found, wait_ms)
         != RD_KAFKA_RESP_ERR_NO_ERROR;
         wait_ms = 2500) {
      keep_waiting(deadline, action);
      std::this_thread::sleep_for(consumer_wait);
    }
    const owned<const rd_kafka_metadata_t> metadata{found};
    require_ok(metadata->topic_cnt == 1 ? metadata->topics->err
                                        : RD_KAFKA_RESP_ERR__UNKNOWN_TOPIC,
               action);
    partitions_ = metadata->topics->partition_cnt;
    counted_at_ = clock::now();
  }

  void assign_new_partitions() {
    auto starts = group_offsets(offsets_.partitions(), partitions_);
    if (starts.empty())
      return;
    for (auto& [partition, offset] : starts) {
      offset = offsets_.add_partition(offset);
      if (offset == offset_book::unknown)
        offset = RD_KAFKA_OFFSET_BEGINNING;
      behind_.insert(partition);
    }
    const owned<rd_kafka_error_t> error{
        rd_kafka_incremental_assign(handle_.get(), list_of(starts).get())};
    require_ok(rd_kafka_error_code(error.get()), "assign partitions");
  }

  std::vector<queue_message> poll_records() {
    std::vector<queue_message> out;
    std::size_t bytes = 0;
    while (out.size() < max_received && bytes < max_received_bytes) {
      const owned<rd_kafka_message_t> record{rd_kafka_consumer_poll(
          handle_.get(), out.empty() ? consumer_wait_ms : 0)};
      if (!record)
        break;
      if (record->err == RD_KAFKA_RESP_ERR__PARTITION_EOF) {
        behind_.erase(record->partition);
        offsets_.note_end(record->partition, record->offset);
        continue;
      }
      require_ok(record->err, "read the topic");
      behind_.insert(record->partition);
      offsets_.note_received(record->partition, record->offset);
      // Growing in steps would fault in new pages each time.
      if (out.size() == small_batch)
        out.reserve(max_received);
      bytes += record->len + record->key_len;
      for (const auto& one :
           out.emplace_back(read_record(*record, name_)).headers)
        bytes += one.name.size() + one.value.size();
    }
    std::ranges::stable_sort(
        out, {}, [](const queue_message& one) { return one.ticket.partition; });
    return out;
  }

  void check_connections() {
    // Long enough to try the other bootstrap servers.
    constexpr std::chrono::seconds patience{3};
    if (interrupted_)
      throw consumer_error{attempt_error::cancelled, {}};
    if (connections_.has_too_many_brokers())
      throw consumer_error{"the cluster advertises more than "
                           + std::to_string(max_brokers) + " brokers"};
    login_.renew(handle_.get(), connections_);
    read_events();
    if (const auto since = connections_.down_since();
        since && clock::now() - *since >= patience)
      throw_connection_error();
  }

  void read_events() {
    while (const owned<rd_kafka_event_t> event{
        rd_kafka_queue_poll(events_.get(), 0)})
      note_event(*event);
  }

  void note_event(rd_kafka_event_t& event) {
    const char* facility = nullptr;
    const char* text = nullptr;
    int level = 0;
    if (rd_kafka_event_log(&event, &facility, &text, &level) != 0)
      connections_.note_error(rd_kafka_event_error(&event),
                              rd_kafka_event_error_string(&event));
    // librdkafka reports an automatic offset reset only in its log.
    else if (std::string_view{facility} == "OFFSET")
      notices_.push_back(
          {std::string{
               "the broker no longer has the next offset, so any unread "
               "records there are lost; reading from the oldest one: "}
               + text,
           true});
  }

  void throw_connection_error() const {
    if (const auto cause = connections_.recent_error())
      throw consumer_error{cause->error, cause->detail};
  }

  void keep_waiting(clock::time_point deadline, const std::string& action) {
    check_connections();
    if (clock::now() < deadline)
      return;
    throw_connection_error();
    require_ok(RD_KAFKA_RESP_ERR__TIMED_OUT, action);
  }

  static void require_ok(rd_kafka_resp_err_t code, std::string_view action) {
    if (code == RD_KAFKA_RESP_ERR_NO_ERROR)
      return;
    throw consumer_error{
        "cannot " + std::string{action} + ": "
        + (code == RD_KAFKA_RESP_ERR_UNKNOWN_MEMBER_ID
               ? "the group has other consumers (stop them, or change group)"
               : record_outcome(code).detail)};
  }

  const std::string name_;
  const std::string group_;
  std::string stream_;
  connections connections_;
  bearer_login login_;
  owned<rd_kafka_t> handle_;
  owned<rd_kafka_queue_t> events_;
  owned<rd_kafka_queue_t> commits_;
  owned<rd_kafka_topic_t> topic_;
  std::int32_t partitions_ = 0;
  offset_book offsets_;
  std::set<std::int32_t> behind_; ///< partitions that are not read to their end
  clock::time_point counted_at_;
  std::vector<consumer_notice> notices_;
  std::atomic<bool> interrupted_ = false;
};

} // namespace

std::unique_ptr<consumer> open_consumer(const consumer_settings& settings) {
  return std::make_unique<topic_consumer>(settings);
}

} // namespace postrider::targets::kafka
