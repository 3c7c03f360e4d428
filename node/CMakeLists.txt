postrider_library(postrider_node)
target_link_libraries(postrider_node
  PUBLIC postrider_api postrider_actors PkgConfig::SYSTEMD
  PRIVATE fmt::fmt PkgConfig::PROMETHEUS)
postrider_precompile(postrider_node LIKE postrider_store)
postrider_unite(postrider_node)
