# The dashboard and the portal in Chromium, against a real node.
file(GLOB scripts CONFIGURE_DEPENDS *.test.js)
foreach(script IN LISTS scripts)
  get_filename_component(name "${script}" NAME_WE)
  add_test(NAME dashboard.${name} COMMAND node "${script}"
    WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
  # Chromium, the node and its database use more than one core.
  set_tests_properties(dashboard.${name} PROPERTIES LABELS e2e TIMEOUT 180
    PROCESSORS 2 ENVIRONMENT "POSTRIDER_BINARY=$<TARGET_FILE:postrider>")
endforeach()
