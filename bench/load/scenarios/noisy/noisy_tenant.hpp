#pragma once

#include "bench/load/bench_stage.hpp"
#include "bench/load/scenarios/noisy/noisy_loads.hpp"

#include <map>
#include <string>

namespace postrider::app {

struct noisy_tenant {
  std::map<noisy_caller, std::string> tokens;
  int key_bits = 0; ///< of its client certificate
};

/// Gives a new tenant what the load needs, with endpoints that lead to `url`.
/// The stage's node must be at work. One endpoint of each kind is created
/// through the API and then copied in the database, since 10,000 requests take
/// minutes. Throws `std::runtime_error` if the API refuses anything.
noisy_tenant create_noisy_tenant(bench_stage& stage, const std::string& id,
                                 const noisy_load& load,
                                 const std::string& url);

std::string portal_token(bench_stage& stage, const std::string& tenant);

} // namespace postrider::app
