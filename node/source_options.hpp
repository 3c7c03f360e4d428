#pragma once

#include "actors/engine.hpp"
#include "actors/sources/source_supervisor.hpp"
#include "config/config.hpp"

namespace postrider::app {

/// Empty for a worker, which accepts no events.
actors::source_plan source_plan(const config::config& from);

actors::source_supervisor_options
source_options(const config::config& from,
               std::shared_ptr<ingest_pipeline> ingest, actors::log_sink log,
               const actors::engine& engine, std::function<bool()> is_ready);

} // namespace postrider::app
