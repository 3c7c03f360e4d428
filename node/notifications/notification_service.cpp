#include "node/notifications/notification_service.hpp"

#include "core/notifications/compose.hpp"
#include "net/smtp/smtp_client.hpp"
#include "node/notifications/mail_meters.hpp"
#include "store/notifications/incidents.hpp"
#include "store/notifications/mail_queue.hpp"
#include "store/notifications/missed_notices.hpp"
#include "store/pg/session.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <condition_variable>
#include <utility>

namespace postrider::app {

namespace {

constexpr std::string_view notifications_component = "notifications";
constexpr std::chrono::milliseconds notification_poll{1'000};
constexpr std::chrono::seconds mail_grace{1};

/// Short timeouts, because shutdown waits for a statement.
store::database notification_database(const config::storage_config& storage) {
  store::database out{storage.url};
  out.statement_timeout = std::min<std::chrono::milliseconds>(
      storage.statement_timeout, std::chrono::seconds{10});
  out.lock_timeout = std::min(out.statement_timeout, notification_poll);
  out.stateless = true;
  return out;
}

/// Doubles from two seconds.
std::chrono::milliseconds mail_backoff(int failures,
                                       std::chrono::seconds longest) {
  return std::min(std::chrono::seconds{2 << std::min(failures, 16)}, longest);
}

/// Runs `pass`, which returns whether more work is due, and returns the pause
/// before the next. With many rows, passes that find nothing take about 0.5 %
/// of the time, until the pause reaches `longest`.
std::chrono::milliseconds paced_pass(std::chrono::milliseconds longest,
                                     const auto& pass) {
  using std::chrono::milliseconds;
  const auto began = std::chrono::steady_clock::now();
  const bool more = pass();
  const auto took =
      std::chrono::ceil<milliseconds>(std::chrono::steady_clock::now() - began);
  return more ? took
              : std::clamp((took - milliseconds{10}) * 200, notification_poll,
                           longest);
}

} // namespace

notification_service::notification_service(
    const config::config& with, actors::log_sink log,
    std::function<bool()> database_ready,
    std::shared_ptr<store::connection_pool> pool)
    : log_{std::move(log)},
      database_ready_{std::move(database_ready)},
      link_{std::make_unique<store::session>(
          notification_database(with.storage).pooled_in(std::move(pool)),
          "postrider notifications")} {
  apply(with);
}

notification_service::~notification_service() {
  stop();
}

void notification_service::start() {
  watcher_ =
      std::jthread{[this] { repeat(&notification_service::watch_incidents); }};
  mailer_ =
      std::jthread{[this] { repeat(&notification_service::send_next_mail); }};
}

void notification_service::apply(const config::config& with) {
  const std::lock_guard lock{settings_mutex_};
  settings_ = std::make_shared<const settings>(
      settings{with.smtp, with.notifications, with.portal});
}

void notification_service::drain() {
  draining_.request_stop();
}

void notification_service::stop() {
  drain();
  {
    const std::unique_lock finished{sending_, std::chrono::system_clock::now()
                                                  + mail_grace};
    aborting_.request_stop();
  }
  watcher_ = {};
  mailer_ = {};
}

void notification_service::repeat(step work) {
  std::mutex sleeping;
  std::unique_lock asleep{sleeping};
  std::condition_variable_any alarm;
  std::string logged;
  while (!draining_.stop_requested()) {
    auto pause = notification_poll;
    std::unique_lock reading{settings_mutex_};
    const auto with = settings_;
    reading.unlock();
    try {
      if (database_ready_()) {
        pause = (this->*work)(*with);
        logged.clear();
      }
    } catch (const std::exception& error) {
      pause *= 5;
      if (std::exchange(logged, error.what()) != error.what())
        log_(actors::level::warn, notifications_component,
             "notifications are delayed: " + logged);
    }
    alarm.wait_for(asleep, draining_.get_token(), pause, [] { return false; });
  }
}

notification_service::duration
notification_service::watch_incidents(const settings& with) {
  const std::lock_guard lock{link_mutex_};
  const auto now = std::chrono::steady_clock::now();
  if (now >= next_expiry_) {
    expire_old_mail(with);
    next_expiry_ = now + std::chrono::minutes{1};
  }
  if (!store::may_have_announcements(*link_))
    return 2 * notification_poll;
  const auto pause = paced_pass(notification_poll * 10, [&] {
    return store::advance_incidents(*link_, with.rules);
  });
  if (now >= next_missed_check_)
    next_missed_check_ =
        now
        + paced_pass(
            std::clamp<duration>(with.rules.recovered_after, notification_poll,
                                 std::chrono::minutes{1}),
            [&] { return store::announce_missed(*link_, with.rules); });
  return pause;
}

void notification_service::expire_old_mail(const settings& with) {
  const auto expired = store::expire_mail(*link_);
  if (expired == 0 || with.smtp.host.empty())
    return;
  mails_counted.expired.add(static_cast<std::uint64_t>(expired));
  log_(actors::level::warn, notifications_component,
       fmt::format("dropped {} mails that could not be sent in {} hours",
                   expired, store::max_notice_age.count()));
}

notification_service::duration
notification_service::send_next_mail(const settings& with) {
  if (!unrecorded_) {
    if (with.smtp.host.empty())
      return notification_poll;
    std::unique_lock lock{link_mutex_};
    auto claimed = store::claim_mail(*link_, 2 * with.smtp.timeout
                                                 + std::chrono::seconds{30});
    lock.unlock();
    if (!claimed)
      return notification_poll;
    unrecorded_ = send(with, *std::move(claimed));
  }
  const std::lock_guard lock{link_mutex_};
  unrecorded_();
  unrecorded_ = nullptr;
  // While the server is down, the other contacts need not each find that out.
  return server_failures_ == 0
             ? duration{0}
             : mail_backoff(server_failures_ - 1, std::chrono::seconds{30});
}

/// Returns what records the outcome.
std::function<void()> notification_service::send(const settings& with,
                                                 store::claimed_mail claimed) {
  using status = net::smtp_result::status;
  const auto then = [&](auto* record, duration wait) -> std::function<void()> {
    return [this, record, wait, claimed] { record(*link_, claimed, wait); };
  };
  const auto& news = claimed.news;
  if (news.notices.empty())
    return then(store::finish_mail, {});
  mail::mailbox from;
  mail::parse_mailbox(with.smtp.from, from);
  const auto message =
      mail::encode(mail::compose(news, from, with.brand, with.rules.link,
                                 std::chrono::floor<std::chrono::seconds>(
                                     std::chrono::system_clock::now())));
  const std::lock_guard lock{sending_};
  const auto result = net::send_mail(with.smtp, from.address, news.address,
                                     message, aborting_.get_token());
  server_failures_ =
      result.what == status::unavailable ? server_failures_ + 1 : 0;
  const auto label = "mail to " + news.address + " of tenant " + news.tenant;
  if (result.what == status::accepted) {
    mails_counted.sent.add();
    log_(actors::level::info, notifications_component, "sent a " + label);
    return then(store::finish_mail, with.rules.interval);
  }
  if (result.what == status::rejected) {
    mails_counted.rejected.add();
    log_(actors::level::warn, notifications_component,
         "dropped a " + label + ": " + result.error);
    return then(store::finish_mail, with.rules.interval);
  }
  if (aborting_.stop_requested())
    return then(store::postpone_mail, {});
  mails_counted.failed.add();
  log_(actors::level::warn, notifications_component,
       fmt::format("cannot send a {} through {}, will retry: {}", label,
                   net::smtp_url(with.smtp), result.error));
  return then(store::postpone_mail,
              mail_backoff(claimed.failures, std::chrono::minutes{15}));
}

} // namespace postrider::app
