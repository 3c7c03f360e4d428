add_executable(postrider main.cpp)
# The hot libraries come first: see cmake/cold_sources.cmake.
target_link_libraries(postrider PRIVATE postrider_core postrider_net postrider_actors
  postrider_targets postrider_ingest postrider_sources postrider_store postrider_api
  postrider_cli)
if(TARGET PkgConfig::JEMALLOC)
  target_link_libraries(postrider PRIVATE PkgConfig::JEMALLOC)
  target_sources(postrider PRIVATE allocator.cpp)
endif()
target_link_options(postrider PRIVATE LINKER:-z,relro,-z,now)

install(TARGETS postrider RUNTIME DESTINATION bin)
install(DIRECTORY "${CMAKE_SOURCE_DIR}/docs/" "${CMAKE_SOURCE_DIR}/config/examples"
  DESTINATION share/doc/postrider)
install(FILES "${CMAKE_SOURCE_DIR}/deploy/debian/copyright"
  "${CMAKE_SOURCE_DIR}/dashboard/dist/licenses.txt"
  DESTINATION share/doc/postrider)
install(FILES "${CMAKE_SOURCE_DIR}/bench/README.md"
  DESTINATION share/doc/postrider/bench)
install(FILES "${CMAKE_SOURCE_DIR}/deploy/nftables/postrider.nft"
  DESTINATION share/doc/postrider/examples)
install(DIRECTORY "${CMAKE_SOURCE_DIR}/deploy/grafana"
  "${CMAKE_SOURCE_DIR}/deploy/prometheus"
  DESTINATION share/postrider PATTERN "*.test.yml" EXCLUDE)
install(CODE "set(SOURCE \"${CMAKE_SOURCE_DIR}\")
  set(BINARY \"$<TARGET_FILE:postrider>\")")
install(SCRIPT "${CMAKE_SOURCE_DIR}/cmake/install_generated.cmake")
