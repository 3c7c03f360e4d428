# libFuzzer's targets, for clang alone: cmake --preset fuzz. Of the sources only
# those that read what strangers send, with the sanitizers in them.
set(CMAKE_CXX_FLAGS "-O1 -g1 -fno-omit-frame-pointer")
set(sanitizers address,undefined)

add_library(fuzzed STATIC
  ${CMAKE_SOURCE_DIR}/api/common/cursor.cpp
  ${CMAKE_SOURCE_DIR}/api/events/event_body.cpp
  ${CMAKE_SOURCE_DIR}/core/json/faults.cpp
  ${CMAKE_SOURCE_DIR}/api/common/header_body.cpp
  ${CMAKE_SOURCE_DIR}/core/json/json_parts.cpp
  ${CMAKE_SOURCE_DIR}/core/json/json_place.cpp
  ${CMAKE_SOURCE_DIR}/core/json/json_tame.cpp
  ${CMAKE_SOURCE_DIR}/core/json/json_text.cpp
  ${CMAKE_SOURCE_DIR}/api/common/names.cpp
  ${CMAKE_SOURCE_DIR}/core/json/json_writer.cpp
  ${CMAKE_SOURCE_DIR}/api/common/object_reader.cpp
  ${CMAKE_SOURCE_DIR}/api/events/event_bodies.cpp
  ${CMAKE_SOURCE_DIR}/api/openapi/shape.cpp
  ${CMAKE_SOURCE_DIR}/api/common/rfc3339.cpp
  ${CMAKE_SOURCE_DIR}/core/json/utf8.cpp
  ${CMAKE_SOURCE_DIR}/config/nearest.cpp
  ${CMAKE_SOURCE_DIR}/core/http/address.cpp
  ${CMAKE_SOURCE_DIR}/core/http/address_guard.cpp
  ${CMAKE_SOURCE_DIR}/core/attempt.cpp
  ${CMAKE_SOURCE_DIR}/core/crypto/base64.cpp
  ${CMAKE_SOURCE_DIR}/core/http/header.cpp
  ${CMAKE_SOURCE_DIR}/core/http/header_names.cpp
  ${CMAKE_SOURCE_DIR}/core/crypto/hmac.cpp
  ${CMAKE_SOURCE_DIR}/core/http/http_date.cpp
  ${CMAKE_SOURCE_DIR}/core/retry/retry.cpp
  ${CMAKE_SOURCE_DIR}/core/retry/retry_after.cpp
  ${CMAKE_SOURCE_DIR}/core/retry/retry_statuses.cpp
  ${CMAKE_SOURCE_DIR}/core/retry/retry_text.cpp
  ${CMAKE_SOURCE_DIR}/core/crypto/signature.cpp
  ${CMAKE_SOURCE_DIR}/core/http/url.cpp
  ${CMAKE_SOURCE_DIR}/net/client/chunked_body.cpp
  ${CMAKE_SOURCE_DIR}/net/client/response_framing.cpp
  ${CMAKE_SOURCE_DIR}/net/client/response_head.cpp
  ${CMAKE_SOURCE_DIR}/net/client/response_reader.cpp
  ${CMAKE_SOURCE_DIR}/net/client/tunnel.cpp
  ${CMAKE_SOURCE_DIR}/net/server/chunk_rules.cpp
  ${CMAKE_SOURCE_DIR}/net/server/head_rules.cpp
  ${CMAKE_SOURCE_DIR}/net/server/request_reader.cpp)
target_include_directories(fuzzed PUBLIC ${CMAKE_SOURCE_DIR})
target_compile_options(fuzzed PUBLIC
  -fsanitize=fuzzer-no-link,${sanitizers} -fno-sanitize-recover=all)
target_link_libraries(fuzzed PUBLIC Boost::headers Boost::url OpenSSL::Crypto
  PkgConfig::IDN2 PkgConfig::SIMDJSON nlohmann_json::nlohmann_json)

foreach(name IN ITEMS event request response text url)
  add_executable(fuzz_${name} ${name}.cpp)
  target_link_libraries(fuzz_${name} PRIVATE fuzzed)
  target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer,${sanitizers})
endforeach()
