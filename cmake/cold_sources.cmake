# The sources that do not run for each event, request or attempt. The release
# build compiles them with -Og, in about 60 % of the time of -O2. Each word is the
# start of a path; a source that is not listed is fully optimized.
#
# The linker keeps the first copy of a template or inline function, so
# app/CMakeLists.txt links the hot libraries first.
set(postrider_cold_sources
  api/ bench/load/ cli/ config/ core/condition/ core/notifications/ core/portal/
  core/text/ node/ store/bench/ store/catalog/ store/citus/
  store/maintenance/ store/migrate/ store/notifications/ store/secrets/
  store/sources/)
# The exceptions among those.
set(postrider_hot_sources
  api/api.cpp api/auth/auth.cpp api/auth/key_directory api/auth/stranger_watch
  api/auth/tenancy api/common/call api/common/header_body api/common/names
  api/common/object_ api/common/query api/common/rfc3339
  api/events/cloud_event_body api/events/event_body api/events/event_encoding
  api/events/event_name api/events/ingest_answers api/events/post_ api/events/wait
  api/common/response_share api/handler_pool
  api/meters api/receive_body api/routes api/sources/incoming
  api/sources/webhook_directory api/svix/app_directory api/svix/body_fields
  api/svix/publish_routes
  bench/load/producer/ bench/load/receiver/
  store/bench/producer
  store/catalog/events/payload_matcher store/catalog/events/text_pattern
  store/citus/workers store/sources/mysql/mysql_client
  store/sources/outbox/postgresql_client store/sources/outbox/row_
  store/sources/outbox/table_reader store/sources/replication/change_stream
  store/sources/replication/insert_decoder store/sources/replication/pgoutput
  store/sources/replication/replication_reader)

# Sets the property postrider_cold on the cold ones of the current folder's sources.
function(postrider_mark_cold)
  list(JOIN postrider_cold_sources "|" cold)
  list(JOIN postrider_hot_sources "|" hot)
  file(RELATIVE_PATH folder "${CMAKE_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
  foreach(source IN LISTS ARGN)
    if(CMAKE_BUILD_TYPE STREQUAL "Release" AND "${folder}/${source}" MATCHES "^(${cold})"
        AND NOT "${folder}/${source}" MATCHES "^(${hot})")
      set_source_files_properties(${source} PROPERTIES postrider_cold ON)
    endif()
  endforeach()
endfunction()

# An object library that is compiled with the options of `target`.
function(postrider_part_of target name sources)
  add_library(${name} OBJECT ${sources})
  set_target_properties(${name} PROPERTIES postrider_united ON)
  foreach(property IN ITEMS COMPILE_DEFINITIONS COMPILE_OPTIONS INCLUDE_DIRECTORIES)
    set_property(TARGET ${name} PROPERTY ${property}
      "$<TARGET_PROPERTY:${target},${property}>")
  endforeach()
endfunction()

# Returns the objects of a library's units, the hot ones first. The cold ones need
# their own precompiled header: GCC silently takes the optimization level from it.
function(postrider_split_hot_and_cold target hot cold out)
  get_property(headers TARGET ${target} PROPERTY postrider_precompiled)
  set_target_properties(${target} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
  set(objects "")
  if(hot)
    postrider_part_of(${target} ${target}_hot "${hot}")
    postrider_precompile(${target}_hot ${headers})
    list(APPEND objects $<TARGET_OBJECTS:${target}_hot>)
  endif()
  postrider_part_of(${target} ${target}_cold "${cold}")
  target_compile_options(${target}_cold PRIVATE -Og)
  string(REGEX REPLACE "^LIKE;.*" "\\0_cold" headers "${headers}")
  postrider_precompile(${target}_cold ${headers})
  set(${out} ${objects} $<TARGET_OBJECTS:${target}_cold> PARENT_SCOPE)
endfunction()
