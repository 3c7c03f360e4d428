# The migrations travel inside the binary: one table of names, checksums and
# texts, made again when a file changes.
file(GLOB migrations CONFIGURE_DEPENDS migrations/*.sql)
set(embedded "${CMAKE_CURRENT_BINARY_DIR}/migrations.cpp")
add_custom_command(OUTPUT "${embedded}"
  COMMAND ${CMAKE_COMMAND} "-DFILES=${migrations}" "-DOUTPUT=${embedded}"
          -P "${CMAKE_SOURCE_DIR}/cmake/embed_migrations.cmake"
  DEPENDS ${migrations} "${CMAKE_SOURCE_DIR}/cmake/embed_migrations.cmake"
  COMMENT "Embedding the migrations" VERBATIM)

set(citus_scripts "${CMAKE_CURRENT_BINARY_DIR}/citus_scripts.cpp")
set(definitions "#include \"store/citus/layout.hpp\"
#pragma GCC diagnostic ignored \"-Woverlength-strings\"\n")
foreach(name IN ITEMS prepare functions finish)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS schema/citus/${name}.sql)
  file(READ schema/citus/${name}.sql text)
  string(APPEND definitions "const std::string_view "
    "postrider::store::citus::${name}_sql = R\"sql(${text})sql\";\n")
endforeach()
file(CONFIGURE OUTPUT "${citus_scripts}" CONTENT "@definitions@" @ONLY)
set_source_files_properties("${citus_scripts}" PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

postrider_library(postrider_store "${embedded}" "${citus_scripts}")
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
