#pragma once

#include "bench/load/scenarios/noisy/request_loops.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace postrider::app {

enum class noisy_receiver : std::uint8_t {
  responding,
  hanging,
  /// Asks for a client certificate, closes each connection and resumes none.
  closing_tls,
};

/// What a noisy tenant authenticates with.
enum class noisy_caller : std::uint8_t {
  key,
  portal,
  provider, ///< of the webhook source `noisy`
};

/// What one or more noisy tenants set up and send. Each gets the same.
struct noisy_load {
  std::size_t nodes = 1; ///< each gets all `requests`
  std::size_t tenants = 1;
  std::size_t endpoints = 1;
  /// JSON objects with the settings of the endpoints, used round-robin.
  std::vector<std::string> fields{"{}"};
  noisy_caller creator = noisy_caller::portal; ///< of the endpoints
  noisy_receiver receiver = noisy_receiver::responding;
  std::string history = {}; ///< a batch that is published beforehand
  noisy_caller sender = noisy_caller::key;
  std::vector<repeated_request> requests = {};
  bool quiet_reads = false; ///< a quiet tenant's portal is measured too
  /// Its first requests cost the most, so they wait for the measurement.
  bool skips_warm_up = false;
};

/// The defaults are the default limits.
struct noisy_sizes {
  std::size_t endpoints = 10'000; ///< in the loads that have many
  std::size_t batch = 1'000;
};

std::vector<std::string> noisy_load_names();
/// Throws `std::invalid_argument` for another name.
noisy_load describe_load(const std::string& name, const noisy_sizes& sizes);

} // namespace postrider::app
