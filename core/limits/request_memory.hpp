#pragma once

#include "core/limits/tenant_limits.hpp"
#include "core/ordering/payload_budget.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>
#include <string_view>
#include <unordered_map>

namespace postrider {

/// Limits the bytes that requests in flight hold besides their payloads:
/// rendered templates, formats, batches and headers. Tenants share the limit by
/// the rules of `payload_budget`. Thread-safe; no lock is held while a waiter
/// is called. Must be owned by a `shared_ptr`.
class request_memory : public std::enable_shared_from_this<request_memory> {
public:
  /// Requests up to this size need no reservation. The limits on requests in
  /// flight bound them.
  static constexpr std::size_t uncounted = 16 << 10;

  /// Holds its bytes until it is destroyed. For one thread at a time.
  class reservation {
  public:
    reservation(std::shared_ptr<request_memory> from, std::uint64_t tenant,
                std::size_t size)
        : from_{std::move(from)}, tenant_{tenant}, size_{size} {}
    ~reservation() { resize(0); }
    reservation(const reservation&) = delete;
    reservation& operator=(const reservation&) = delete;

    /// Replaces an estimate, even if that exceeds the limit.
    void resize(std::size_t size);

  private:
    std::shared_ptr<request_memory> from_;
    std::uint64_t tenant_;
    std::size_t size_;
  };
  using reservation_ptr = std::shared_ptr<reservation>;

  /// Applies to later reservations.
  void set_limit(std::size_t bytes);

  /// Reserves at most a quarter of the limit, so that a high estimate does not
  /// wait for all of its tenant's other requests to end.
  ///
  /// Null if it does not fit. The waiter then has one place in its tenant's
  /// queue. Each change of a reservation calls the first waiter of every tenant
  /// that has room. If that one reserves nothing, the next is not called, so
  /// waiters must also ask again from time to time.
  reservation_ptr reserve(std::string_view tenant, std::size_t size,
                          const tenant_limits::waiter& asks);

  std::size_t used() const;

private:
  struct waiting_request {
    tenant_limits::waiter asks;
    std::size_t size;
  };

  void change(std::uint64_t tenant, std::size_t from, std::size_t to);

  mutable std::mutex mutex_;
  std::size_t limit_ = std::size_t{64} << 20;
  payload_budget budget_;
  std::unordered_map<std::uint64_t, std::deque<waiting_request>> waiting_;
};

} // namespace postrider
