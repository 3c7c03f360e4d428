add_library(postrider_net STATIC
  http_client.cpp
  http_server.cpp
  sink.cpp
  sink_connection.cpp
  this_machine.cpp
  client/chunked_body.cpp
  client/connection.cpp
  client/dial.cpp
  client/dial_proxy.cpp
  client/dns_cache.cpp
  client/dns_lookup.cpp
  client/exchange.cpp
  client/idle_set.cpp
  client/pool.cpp
  client/pool_time.cpp
  client/readiness.cpp
  client/request_head.cpp
  client/resolver.cpp
  client/response_framing.cpp
  client/response_head.cpp
  client/response_reader.cpp
  client/tls.cpp
  client/token_answer.cpp
  client/token_desk.cpp
  client/transport.cpp
  client/tunnel.cpp
  server/chunk_rules.cpp
  server/connection.cpp
  server/guests.cpp
  server/head_rules.cpp
  server/loop.cpp
  server/request_reader.cpp
  server/wire.cpp)
target_link_libraries(postrider_net
  PUBLIC postrider_flags postrider_core
  PRIVATE OpenSSL::SSL OpenSSL::Crypto Boost::headers Boost::url
          nlohmann_json::nlohmann_json PkgConfig::CARES)
postrider_precompile(postrider_net LIKE postrider_core)
# Instrumented, Beast's optionals look to GCC as if they were read unset.
if(POSTRIDER_SANITIZE)
  target_compile_options(postrider_net PRIVATE
    $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
endif()
postrider_failpoints(postrider_net
  client/connection.cpp client/dial.cpp client/pool.cpp client/resolver.cpp
  client/response_reader.cpp server/connection.cpp)
postrider_unite(postrider_net)
