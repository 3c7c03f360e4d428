#include "net/client/dns/resolver.hpp"

#include "core/failpoint.hpp"

#include <boost/asio/post.hpp>

#include <cstdlib>
#include <utility>

namespace postrider::net::client {

namespace {

std::string key_of(const std::string& name, bool search_domains) {
  return search_domains ? name : name + '.';
}

} // namespace

resolver::resolver(boost::asio::io_context& io,
                   const std::optional<name_server>& server,
                   http_client_meters& meters)
    : io_{io}, server_{server}, meters_{meters} {
  POSTRIDER_IF_FAILS("resolver.own_server",
                     const auto port =
                         std::atoi(std::getenv("FAILPOINT_NAME_SERVER_PORT"));
                     server_ = name_server{*parse_ip("127.0.0.1"),
                                           static_cast<std::uint16_t>(port)});
}

void resolver::resolve(const std::string& name, bool search_domains,
                       std::weak_ptr<void> caller, dns_lookup::callback done) {
  waiter who{std::move(caller), std::move(done)};
  if (is_localhost(name))
    return notify_later(std::move(who),
                        {{*parse_ip("::1"), *parse_ip("127.0.0.1")}, {}});
  const auto now = std::chrono::steady_clock::now();
  const auto key = key_of(name, search_domains);
  if (const auto* cached = cache_.find(key, now)) {
    meters_.cached_lookups.add();
    return notify_later(std::move(who), *cached);
  }
  auto& entry = pending_[key];
  entry.waiters.push_back(std::move(who));
  if (entry.lookup)
    return;
  entry.started = now;
  entry.lookup = std::make_shared<dns_lookup>(
      io_,
      [this, key](const lookup_result& result) { completed(key, result); });
  entry.lookup->start(name, server_, search_domains);
}

void resolver::invalidate(const std::string& name) {
  for (const bool search_domains : {false, true})
    cache_.erase(key_of(name, search_domains));
}

void resolver::tick() {
  for (auto next = pending_.begin(); next != pending_.end();) {
    auto& entry = next->second;
    std::erase_if(entry.waiters,
                  [](const waiter& who) { return who.caller.expired(); });
    if (entry.waiters.empty()) {
      record(entry, false);
      next = pending_.erase(next);
    } else {
      entry.lookup->tick();
      ++next;
    }
  }
}

void resolver::waiter::notify(const lookup_result& result) const {
  if (const auto alive = caller.lock())
    done(result);
}

void resolver::notify_later(waiter who, const lookup_result& result) {
  boost::asio::post(io_, [to = std::move(who), result] { to.notify(result); });
}

void resolver::completed(const std::string& key, const lookup_result& result) {
  const auto ended = std::move(pending_.at(key));
  pending_.erase(key);
  record(ended, !result.addresses.empty());
  cache_.put(key, result, std::chrono::steady_clock::now());
  for (const auto& who : ended.waiters)
    who.notify(result);
}

void resolver::record(const pending& ended, bool succeeded) {
  meters_.lookup.observe(std::chrono::steady_clock::now() - ended.started);
  (succeeded ? meters_.lookups : meters_.failed_lookups).add();
}

} // namespace postrider::net::client
