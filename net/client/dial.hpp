#pragma once

#include "core/attempt.hpp"
#include "core/http/address.hpp"
#include "core/limits/tenant_workers.hpp"
#include "net/client/dns/resolver.hpp"
#include "net/client/route.hpp"
#include "net/client/transport.hpp"
#include "net/client/tunnel.hpp"
#include "net/client_meters.hpp"
#include "net/http_client.hpp"

#include <chrono>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace postrider::net::client {

using steady = std::chrono::steady_clock;

/// What every dial of a client uses.
struct dial_tools {
  boost::asio::io_context& io;
  resolver& names;
  http_client_settings settings;
  http_client_meters& meters;
  tenant_workers& workers;
};

struct dial_result {
  std::optional<transport> link; ///< connected, TLS done; absent on failure
  route path;
  attempt_error error = attempt_error::none;
  std::string detail; ///< for people; shows no inner address
  std::chrono::milliseconds dns{0};
  std::chrono::milliseconds connect{0};
  std::chrono::milliseconds tls{0};
};

/// Makes one connection: looks the name up, lets the guard judge every address,
/// dials the judged ones in turn (the next one after 250 ms or a failure) and
/// does the TLS handshake, with a certificate of ours where `as` has one. Where
/// the `route` leads through a proxy, that is dialled and asked for the checked
/// addresses, or given the name. If a handshake that offered a session fails,
/// or takes half of the time left, a second connection tries without one. Lives
/// on the loop's thread.
///
/// The peer and our key decide what a step of the handshake costs, so each runs
/// on the tenants' workers. That time is not the peer's: it extends the
/// deadline, by up to `max_excused`. If a step has not started after
/// `max_queued`, the dial ends as `cancelled`.
class dial : public std::enable_shared_from_this<dial> {
public:
  using callback = std::function<void(dial_result)>;

  static constexpr std::chrono::seconds max_queued{3};
  /// Below the time that a partition waits for a result past its timeout.
  static constexpr std::chrono::seconds max_excused{8};

  /// `done` is called once, never from within `start`, unless `cancel` was
  /// called before.
  dial(dial_tools tools, url where, std::shared_ptr<const endpoint_extras> as,
       steady::time_point deadline, callback done, dial_peer peer = {});

  void bypass_proxy() { direct_ = true; } ///< before `start`
  void start();
  /// Called every few dozen milliseconds: deadline and next address.
  void tick(steady::time_point now);
  void extend_deadline(steady::duration by);
  void cancel();
  /// By how much the workers have extended the deadline.
  steady::duration time_excused() const { return excused_; }
  /// Those it may connect to; empty before the lookup, or if a proxy resolves.
  const std::vector<ip_address>& checked_addresses() const { return checked_; }
  /// What it goes by from its first to its last step.
  const http_client_settings& settings() const { return tools_.settings; }

private:
  enum class phase {
    resolving,
    checking_resolver, ///< has a timeout of its own
    finding_proxy,
    connecting,
    tunnelling,
    handshaking,
    computing, ///< a step of the handshake
    falling_back,
    over
  };

  using found_names = void (dial::*)(const lookup_result&);
  void look_up(const url& of, found_names then);
  void resolved(const lookup_result& found);
  void check_resolver(std::string detail);
  void refused(std::string_view word);
  void judge(const std::vector<ip_address>& found);
  void connect_to(const std::vector<ip_address>& found);
  void connect_next();
  void connected(int round, std::size_t index, const ip_address& address,
                 boost::system::error_code fault);
  void candidate_failed(attempt_error error, std::string detail);
  const address_guard& guard() const;
  const url* proxy() const; ///< null on a direct route
  void check_name();
  void choose_route(std::vector<ip_address> allowed);
  bool reaches_for_proxy() const;
  void find_proxy();
  void found_proxy(const lookup_result& found);
  void begin_tunnel();
  void drive_tunnel();
  void tunnel_refused(attempt_error error, std::string detail);
  void reached();
  void begin_tls();
  void shake();
  void compute_step() noexcept;
  void step_computed();
  bool withdraw_step();
  void dial_without_session();
  void fell_back(dial_result result);
  void wait_for(tcp_socket::wait_type what);
  void fail(attempt_error error, std::string detail);
  void finish();
  std::chrono::milliseconds lap(request_times& meter);

  dial_tools tools_;
  url where_;
  std::shared_ptr<const endpoint_extras> as_; ///< may be null
  steady::time_point deadline_;
  callback done_;
  dial_peer peer_;
  bool direct_ = false;
  bool may_resume_ = true;
  bool offered_session_ = false;   ///< and no `fallback_` was started yet
  std::shared_ptr<dial> fallback_; ///< the same without a session
  phase phase_ = phase::resolving;
  steady::time_point lap_from_;
  steady::time_point next_at_;
  std::deque<ip_address> addresses_;
  std::vector<tcp_socket> candidates_;
  std::size_t connecting_ = 0;
  int round_ = 0;                    ///< a proxy may be connected to again
  std::vector<ip_address> at_proxy_; ///< where the proxy is
  std::vector<ip_address> checked_;
  std::size_t asked_for_ = 0; ///< how many of `checked_` the proxy has tried
  std::optional<tunnel> tunnel_;
  dial_result result_;
  tenant_workers::rank rank_ = 0;
  steady::time_point queued_at_;
  steady::duration excused_{};
  /// The workers' from `shake` until `step_computed` or `withdraw_step`.
  struct {
    std::optional<transport> link;
    transport::state state = transport::state::failed;
    tls_fault fault;
  } step_;
};

} // namespace postrider::net::client
