postrider_library(postrider_cli)
target_link_libraries(postrider_cli
  PUBLIC postrider_bench postrider_node
  PRIVATE fmt::fmt)
postrider_precompile(postrider_cli HEADERS <CLI/CLI.hpp> <fmt/format.h>)
postrider_unite(postrider_cli list clock)
