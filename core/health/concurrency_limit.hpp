#pragma once

#include <vector>

namespace postrider {

/// Detects a receiver that fails above some number of concurrent requests, and
/// keeps the endpoint at that number. Failures that do not depend on the
/// concurrency set no limit. The limit is raised again as requests succeed.
class concurrency_limit {
public:
  /// Takes a result. `concurrency` is the number of requests in flight when it
  /// began, itself included; `maximum` is the endpoint's `max_in_flight`.
  /// Returns true if overload explains the recent failures, so that they are
  /// no reason to open the circuit.
  bool record(int concurrency, bool failed, int maximum);
  /// Probes that keep failing with nothing else in flight show an outage, not
  /// overload, and remove the limit.
  void probe_failed(int concurrency);

  /// 0 if there is none.
  int limit() const { return limit_; }
  /// Whether a request tests more concurrency than is known to work.
  bool exceeds_known(int concurrency) const {
    return limit_ > 0 && concurrency > threshold_;
  }
  /// Whether it needs to see successes.
  bool active() const { return limit_ > 0 || failures() > 0; }

private:
  struct sample {
    int concurrency = 0;
    bool failed = false;
  };

  int failures() const;
  int find_threshold() const;

  std::vector<sample> samples_; ///< the latest, oldest first
  int limit_ = 0;
  int threshold_ = 0; ///< the limit after the last reduction
  int lone_failures_ = 0;
  int step_ = 1;
  int hold_ = 0;        ///< successes between a reduction and the first step
  int until_raise_ = 0; ///< successes
};

} // namespace postrider
