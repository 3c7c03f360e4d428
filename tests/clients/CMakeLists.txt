# Receivers and API clients from npm, against a real node.
file(GLOB scripts CONFIGURE_DEPENDS *.test.js)
foreach(script IN LISTS scripts)
  get_filename_component(name "${script}" NAME_WE)
  add_test(NAME clients.${name} COMMAND node "${script}"
    WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
  set_tests_properties(clients.${name} PROPERTIES LABELS script TIMEOUT 300
    ${scheduling_script} ENVIRONMENT "POSTRIDER_BINARY=$<TARGET_FILE:postrider>")
endforeach()
