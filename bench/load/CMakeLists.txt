# Written at each build, but only when the commit is another.
set(commit "${CMAKE_CURRENT_BINARY_DIR}/commit.cpp")
add_custom_target(postrider_commit BYPRODUCTS "${commit}"
  COMMAND ${CMAKE_COMMAND} -DROOT=${CMAKE_SOURCE_DIR} -DOUTPUT=${commit}
          -P ${CMAKE_SOURCE_DIR}/cmake/write_commit.cmake
  COMMENT "Looking at the commit" VERBATIM)

postrider_library(postrider_bench "${commit}")
add_dependencies(postrider_bench postrider_commit)
target_link_libraries(postrider_bench
  PUBLIC postrider_node
  PRIVATE nlohmann_json::nlohmann_json fmt::fmt OpenSSL::Crypto)
postrider_precompile(postrider_bench LIKE postrider_store)
postrider_unite(postrider_bench)
