# Two libraries: the tests of net need no PostgreSQL and no store.
add_library(postrider_test_support STATIC EXCLUDE_FROM_ALL
  certificates.cpp dns_server.cpp network_island.cpp network_space.cpp proxy_process.cpp
  http2_mode.cpp http2_peer.cpp http2_server.cpp http2_translator.cpp
  raw_client.cpp receiver.cpp receiver_socket.cpp trap_network.cpp)
target_link_libraries(postrider_test_support
  PUBLIC postrider_flags postrider_core GTest::gtest
  PRIVATE fmt::fmt OpenSSL::SSL OpenSSL::Crypto PkgConfig::NGHTTP2)

file(GLOB postgres_versions /usr/lib/postgresql/*/bin)
list(SORT postgres_versions COMPARE NATURAL ORDER DESCENDING)
find_program(POSTRIDER_INITDB initdb REQUIRED HINTS ${postgres_versions})
get_filename_component(postgres_bin "${POSTRIDER_INITDB}" DIRECTORY)
add_library(postrider_test_postgres STATIC EXCLUDE_FROM_ALL
  postgres.cpp postgres_process.cpp)
target_compile_definitions(postrider_test_postgres PRIVATE
  POSTRIDER_PG_BIN="${postgres_bin}")
target_link_libraries(postrider_test_postgres
  PUBLIC postrider_flags postrider_store
  PRIVATE fmt::fmt PkgConfig::PQXX PkgConfig::PQ)
postrider_unite(postrider_test_support)
postrider_unite(postrider_test_postgres)

add_executable(outbox_probe outbox_probe.cpp)
target_link_libraries(outbox_probe PRIVATE postrider_flags postrider_store
  nlohmann_json::nlohmann_json)
add_dependencies(script_tests outbox_probe)
