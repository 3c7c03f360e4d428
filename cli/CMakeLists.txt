postrider_library(postrider_cli)
target_link_libraries(postrider_cli
  PUBLIC postrider_bench postrider_node
  PRIVATE fmt::fmt)
postrider_precompile(postrider_cli HEADERS <CLI/CLI.hpp> <fmt/format.h>)
postrider_unite(postrider_cli list clock)
# No hot path is here, and CLI11 is slow to optimize.
target_compile_options(postrider_cli PRIVATE $<$<CONFIG:Release>:-O1>)
