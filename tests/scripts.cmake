# The script tests. <folder>/<name>_test.py or <folder>/<name>.test.js is the test
# <folder>.<name>, with the labels `script` and that of its suite.
file(GLOB scripts CONFIGURE_DEPENDS */*_test.py */*.test.js)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS suites.txt)
execute_process(COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/runner/suites" scripts
  OUTPUT_VARIABLE scripts COMMAND_ERROR_IS_FATAL ANY)
string(REGEX MATCHALL "[^\n]+" scripts "${scripts}")

set(environment "POSTRIDER_BINARY=$<TARGET_FILE:postrider>"
  "PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}/support")
foreach(line IN LISTS scripts)
  string(REGEX MATCH "^([^ ]+) (tests/(.*)/(.*)(_test.py|.test.js))$" line "${line}")
  set(suite ${CMAKE_MATCH_1})
  set(script "${CMAKE_SOURCE_DIR}/${CMAKE_MATCH_2}")
  set(name "${CMAKE_MATCH_3}.${CMAKE_MATCH_4}")
  if(CMAKE_MATCH_5 STREQUAL ".test.js")
    add_test(NAME ${name} COMMAND "${with_cpu_time}" node "${script}"
      WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
  else()
    add_test(NAME ${name} COMMAND "${with_cpu_time}" "${PYTHON}" -B "${script}")
  endif()
  set_property(GLOBAL APPEND PROPERTY postrider_tests ${name})
  set_tests_properties(${name} PROPERTIES LABELS "${suite};script" TIMEOUT 300
    ${scheduling_script} ${scheduling_${suite}}
    SKIP_RETURN_CODE 77 ENVIRONMENT "${environment}")
  # Starting RabbitMQ takes both cores for several seconds, each time.
  file(STRINGS "${script}" starts_broker REGEX "^from rabbitmq import")
  if(starts_broker AND NOT suite MATCHES "interop")
    set_tests_properties(${name} PROPERTIES RESOURCE_LOCK rabbitmq TIMEOUT 360
      ${scheduling_busy_script})
  endif()
endforeach()

set_tests_properties(compatibility.upgrade deploy.package
  PROPERTIES ${scheduling_busy_script})
# On Citus, their many nodes and queries each reach every server.
set_tests_properties(cli.process lifecycle.operator lifecycle.recover
  api.packed_history notifications.incidents ordering.groups sources.write_back
  PROPERTIES TIMEOUT 600)
# It starts a dozen database servers.
set_tests_properties(bench.neighbour PROPERTIES TIMEOUT 600)
# With --long it fails over twenty times.
set_tests_properties(failover.asynchronous PROPERTIES TIMEOUT 1200)
# Its seeds take a minute on idle cores, and four with --long.
set_tests_properties(combinations.seeds PROPERTIES TIMEOUT 1200 PROCESSORS 6
  COST 1100)
# They run releases, which are not optimized, and with --long also build them.
set_tests_properties(compatibility.upgrade compatibility.embedded_upgrade
  compatibility.open_circuit failover.older_release PROPERTIES TIMEOUT 1200)
