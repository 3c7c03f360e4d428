#include "net/client/tls/late_authentication.hpp"

#include "net/client/tls/tls_state.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <sys/socket.h>

#include <cerrno>
#include <utility>

namespace postrider::net::client {

namespace {

/// On a worker's thread, which alone has OpenSSL's reason for a failure.
std::optional<tls_fault> compute_late_answer(SSL* tls) noexcept {
  ERR_clear_error();
  if (SSL_do_handshake(tls) == 1)
    return std::nullopt;
  try {
    auto fault = explain_tls(tls);
    fault.declined = true;
    return fault;
  } catch (const std::bad_alloc&) {
    return tls_fault{};
  }
}

} // namespace

bool late_authentication::attach(ssl_st* tls) {
  static const std::unique_ptr<BIO_METHOD, decltype(&BIO_meth_free)> method{
      [] {
        auto* made = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK,
                                  "late authentication");
        if (made != nullptr) {
          BIO_meth_set_write(made, write_output);
          BIO_meth_set_ctrl(made, [](BIO*, int command, long, void*) -> long {
            return command == BIO_CTRL_FLUSH ? 1 : 0;
          });
        }
        return made;
      }(),
      BIO_meth_free};
  auto* sink = method ? BIO_new(method.get()) : nullptr;
  if (sink == nullptr)
    return false;
  BIO_set_data(sink, this);
  BIO_set_init(sink, 1);
  SSL_set0_wbio(tls, sink);
  state_of(tls).late_request = late_request_rule::suspend;
  return true;
}

int late_authentication::write_output(bio_st* from, const char* bytes,
                                      int size) noexcept {
  auto& self = *static_cast<late_authentication*>(BIO_get_data(from));
  try {
    self.unsent_.append(bytes, static_cast<std::size_t>(size));
  } catch (const std::bad_alloc&) {
    return -1;
  }
  return size;
}

late_authentication::output late_authentication::flush() {
  while (!unsent_.empty()) {
    const auto sent =
        send(socket_, unsent_.data(), unsent_.size(), MSG_NOSIGNAL);
    if (sent >= 0)
      unsent_.erase(0, static_cast<std::size_t>(sent));
    else if (errno != EINTR)
      return errno == EAGAIN ? output::blocked : output::broken;
  }
  unsent_.shrink_to_fit();
  return output::sent;
}

void late_authentication::answer(ssl_st* tls) {
  auto& state = state_of(tls);
  allow_late_answer(state);
  state.late_request = late_request_rule::answer;
  answering_ = true;
  rank_ = workers_.next_rank();
  // The loop outlasts the job, and this is released only on the loop.
  auto job = [self = shared_from_this(), tls,
              running = boost::asio::make_work_guard(loop_)]() mutable {
    auto fault = compute_late_answer(tls);
    state_of(tls).late_request = late_request_rule::suspend;
    const auto loop = self->loop_;
    boost::asio::post(loop, [self = std::move(self), fault = std::move(fault),
                             running = std::move(running)]() mutable {
      self->answered(std::move(fault));
    });
  };
  if (workers_.submit(tenant_, rank_, std::move(job)))
    return;
  answering_ = false;
  fault_ = tls_fault{.declined = true, .what = "cannot start a thread"};
}

void late_authentication::answered(std::optional<tls_fault> fault) {
  answering_ = false;
  fault_ = std::move(fault);
  if (const auto resume = resume_)
    resume();
}

void late_authentication::abandon(ssl_ptr tls) {
  resume_ = nullptr;
  abandoned_ = std::move(tls);
  workers_.withdraw(tenant_, rank_);
}

} // namespace postrider::net::client
