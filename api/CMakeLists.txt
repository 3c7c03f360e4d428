postrider_library(postrider_api)
target_link_libraries(postrider_api
  PUBLIC postrider_flags postrider_core postrider_net postrider_store
         postrider_config postrider_ingest postrider_sources
         postrider_targets)
postrider_precompile(postrider_api LIKE postrider_core)
postrider_unite(postrider_api)
