find_package(ZLIB REQUIRED)
postrider_library(postrider_net)
target_link_libraries(postrider_net
  PUBLIC postrider_flags postrider_core
  PRIVATE OpenSSL::SSL OpenSSL::Crypto Boost::headers Boost::url
          nlohmann_json::nlohmann_json PkgConfig::CARES PkgConfig::NGHTTP2
          PkgConfig::LIBCURL ZLIB::ZLIB)
postrider_precompile(postrider_net LIKE postrider_core)
# Instrumented, Beast's optionals look to GCC as if they were read unset.
if(POSTRIDER_SANITIZE)
  target_compile_options(postrider_net PRIVATE
    $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
endif()
postrider_failpoints(postrider_net
  client/http1/connection.cpp client/dial.cpp client/pool.cpp client/dns/resolver.cpp
  client/response_reader.cpp server/connection.cpp)
postrider_unite(postrider_net)
