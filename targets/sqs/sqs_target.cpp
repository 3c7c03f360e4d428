#include "targets/sqs/sqs_target.hpp"

#include "targets/sqs/batch_sender.hpp"
#include "targets/sqs/entry.hpp"
#include "targets/sqs/queue.hpp"
#include "targets/stream_key.hpp"

#include <utility>

namespace postrider::targets {

namespace {

class sqs_queue_target final : public broker_target {
public:
  std::optional<settings_error>
  check(const broker_settings& settings) const override {
    return sqs::check_queue(settings);
  }

  std::unique_ptr<sender>
  make_sender(std::shared_ptr<net::http_client> loop) const override {
    return std::make_unique<sqs::batch_sender>(std::move(loop));
  }

private:
  std::string route(const attempt_context& attempt,
                    const event_content& event) const override {
    if (!sqs::is_fifo(*attempt.to.broker))
      return {};
    return sqs::fifo_route(stream_key(attempt.to, event), attempt.row);
  }
};

} // namespace

const broker_target& sqs_target() {
  static const sqs_queue_target instance;
  return instance;
}

} // namespace postrider::targets
