#pragma once

namespace CLI {
class App;
}

namespace postrider::app {

/// Warns about options of a parsed command that cannot take effect, unless it
/// has `--quiet`. Commands reject harmful combinations themselves.
void warn_of_ineffective_options(const CLI::App& command);

} // namespace postrider::app
