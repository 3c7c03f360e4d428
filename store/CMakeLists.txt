# The migrations travel inside the binary: one table of names, checksums and
# texts, made again when a file changes.
file(GLOB migrations CONFIGURE_DEPENDS migrations/*.sql)
set(embedded "${CMAKE_CURRENT_BINARY_DIR}/migrations.cpp")
add_custom_command(OUTPUT "${embedded}"
  COMMAND ${CMAKE_COMMAND} "-DFILES=${migrations}" "-DOUTPUT=${embedded}"
          -P "${CMAKE_SOURCE_DIR}/cmake/embed_migrations.cmake"
  DEPENDS ${migrations} "${CMAKE_SOURCE_DIR}/cmake/embed_migrations.cmake"
  COMMENT "Embedding the migrations" VERBATIM)

postrider_library(postrider_store "${embedded}")
target_link_libraries(postrider_store
  PUBLIC postrider_flags postrider_core
  PRIVATE fmt::fmt PkgConfig::PQXX PkgConfig::PQ PkgConfig::MARIADB)
postrider_precompile(postrider_store HEADERS <fmt/format.h> <nlohmann/json.hpp>
  <pqxx/pqxx>)
postrider_failpoints(postrider_store
  queue/leases.cpp pg/pg.cpp queue/reader_contents.cpp maintenance/replayer.cpp maintenance/retention.cpp queue/settler.cpp)
postrider_unite(postrider_store)

# GCC 14 wrongly finds an uninitialized value in the parameters of libpqxx 7.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 14)
  target_compile_options(postrider_store PRIVATE -Wno-error=maybe-uninitialized)
endif()
