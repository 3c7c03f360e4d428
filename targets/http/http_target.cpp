#include "targets/http/http_target.hpp"

#include "net/http_client.hpp"
#include "targets/event_message.hpp"
#include "targets/format.hpp"
#include "targets/http/batch.hpp"
#include "targets/http/endpoint_rules.hpp"
#include "targets/http/wire.hpp"

#include <array>
#include <utility>

namespace postrider::targets {

namespace {

class webhook_sender final : public sender {
public:
  explicit webhook_sender(std::shared_ptr<net::http_client> loop)
      : loop_{std::move(loop)} {}

  void send(std::vector<attempt_job> jobs) override {
    std::vector<std::pair<net::http_request, net::http_client::callback>> out;
    out.reserve(jobs.size());
    for (auto& job : jobs) {
      out.emplace_back(
          net::http_request{
              *job.to->target, std::move(job.headers), std::move(job.body),
              job.connect_timeout, job.timeout, method_of(*job.to),
              std::move(job.begin_before), job.to->extras, job.abort_after},
          std::move(job.done));
      auto& request = out.back().first;
      request.text_response = true;
      request.http2 = job.to->http2;
      request.resolve_again = job.resolve_again;
      if (request.target.tls)
        request.tenant = job.to->tenant;
    }
    loop_->send(std::move(out));
  }

  void stop() override { loop_->stop(); }

private:
  std::shared_ptr<net::http_client> loop_;
};

class webhook_target final : public target {
public:
  bool is_usable(const endpoint& to,
                 std::chrono::sys_seconds now) const override {
    return to.target && may_sign(to, now);
  }

  message encode(const attempt_context& attempt, const event_content& event,
                 const wire_options& options) const override {
    if (attempt.to.batch) {
      const auto item = batch_item(attempt.to, attempt.row, event);
      return encode_batch(attempt, std::array{std::string_view{item}}, options);
    }
    return event_message(attempt, event, options);
  }

  classification classify(const attempt_context& attempt,
                          const attempt_result& result) const override {
    return classify_attempt(attempt, result);
  }

  std::unique_ptr<sender>
  make_sender(std::shared_ptr<net::http_client> loop) const override {
    return std::make_unique<webhook_sender>(std::move(loop));
  }
};

} // namespace

const target& http_target() {
  static const webhook_target instance;
  return instance;
}

} // namespace postrider::targets
