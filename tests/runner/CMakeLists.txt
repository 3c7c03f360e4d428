# Added last, so that CTest has discovered every test when it reads these files.
get_property(all_tests GLOBAL PROPERTY postrider_tests)
file(WRITE "${CMAKE_CURRENT_BINARY_DIR}/all_tests.cmake"
  "set(all_tests \"${all_tests}\")\n")
set_property(DIRECTORY PROPERTY TEST_INCLUDE_FILES
  "${CMAKE_CURRENT_BINARY_DIR}/all_tests.cmake"
  "${CMAKE_CURRENT_SOURCE_DIR}/timed_tests.cmake")
