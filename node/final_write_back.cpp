#include "node/final_write_back.hpp"

#include "store/sources/source_store.hpp"
#include "store/sources/write_back/write_back_reader.hpp"

namespace postrider::app {

namespace {

void write_back_source(const config::config& settings,
                       const source_settings& source) {
  const auto lease = settings.delivery.lease;
  store::source_store leases{settings.storage.url, settings.node.name, lease};
  source_status status;
  status.state = source_state::running;
  // Only once connected, so that a failure leaves no lease behind.
  store::write_back_reader reader{source, settings.storage.url};
  const auto until = std::chrono::steady_clock::now() + lease / 2;
  if (!leases.renew(source, status))
    return;
  reader.write_all(until);
  leases.release(source.name);
}

} // namespace

bool write_back_outcomes(const config::config& settings,
                         const actors::log_sink& log) {
  bool succeeded = true;
  for (const auto& source : settings.sources) {
    try {
      if (source.mark_delivered)
        write_back_source(settings, source);
    } catch (const store::error& error) {
      log(actors::level::warn, "source",
          source.name + ": cannot write outcomes back: " + error.what());
      succeeded = false;
    }
  }
  return succeeded;
}

} // namespace postrider::app
