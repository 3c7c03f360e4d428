# The built dashboard is part of the binary, as a source file of its own.
file(GLOB pages CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/dashboard/dist/*")
set(embedded "${CMAKE_CURRENT_BINARY_DIR}/ui_assets.cpp")
add_custom_command(OUTPUT "${embedded}"
  COMMAND ${CMAKE_COMMAND} "-DFILES=${pages}" "-DOUTPUT=${embedded}"
          -P "${CMAKE_SOURCE_DIR}/cmake/embed_dashboard.cmake"
  DEPENDS ${pages} "${CMAKE_SOURCE_DIR}/cmake/embed_dashboard.cmake"
  COMMENT "Embedding the dashboard" VERBATIM)
set_source_files_properties("${embedded}" PROPERTIES
  SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)

postrider_library(postrider_api "${embedded}")
target_link_libraries(postrider_api
  PUBLIC postrider_flags postrider_core postrider_net postrider_store
         postrider_config postrider_ingest postrider_sources
         postrider_targets)
postrider_precompile(postrider_api LIKE postrider_core)
postrider_unite(postrider_api finish read_key)
