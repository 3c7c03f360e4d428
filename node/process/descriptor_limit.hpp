#pragma once

namespace postrider::app {

/// Raises this process's soft limit of open files to its hard limit. The usual
/// soft limit of 1,024 exists for `select`, which nothing here uses.
void raise_descriptor_limit();

} // namespace postrider::app
