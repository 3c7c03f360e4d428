foreach(name Dump Names Functions)
  string(TOLOWER "${name}_test.py" script)
  add_test(NAME Compatibility.${name}
    COMMAND /usr/bin/python3 -B "${CMAKE_CURRENT_SOURCE_DIR}/${script}")
  set_tests_properties(Compatibility.${name} PROPERTIES LABELS e2e TIMEOUT 180
    ENVIRONMENT "POSTRIDER_BINARY=$<TARGET_FILE:postrider>")
endforeach()
