# The dashboard and the portal in Chromium, against a real node.
file(GLOB scripts CONFIGURE_DEPENDS *.test.js)
foreach(script IN LISTS scripts)
  get_filename_component(name "${script}" NAME_WE)
  add_test(NAME dashboard.${name} COMMAND node "${script}"
    WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
  set_tests_properties(dashboard.${name} PROPERTIES LABELS script TIMEOUT 300
    ${scheduling_browser} ENVIRONMENT "POSTRIDER_BINARY=$<TARGET_FILE:postrider>")
endforeach()
