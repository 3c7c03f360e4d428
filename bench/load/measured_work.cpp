#include "bench/load/measured_work.hpp"

#include "bench/load/producer/payload.hpp"

namespace postrider::app {

bench_phase measure_work(bench_stage& stage, const std::string& name,
                         const std::function<void()>& begin,
                         const std::function<bench_stage::ending()>& wait) {
  bench_phase phase;
  phase.name = name;
  const auto before = stage.arrivals().unique;
  auto meter = stage.start_meter();
  const auto began = monotonic_now();
  begin();
  const auto end = wait();
  phase.used = meter.stop(static_cast<double>(end.at - began) / 1e6);
  phase.count = stage.arrivals().unique - before;
  return phase;
}

} // namespace postrider::app
