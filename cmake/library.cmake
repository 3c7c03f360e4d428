# postrider_library(<target> [<generated source>...])
# A static library of every .cpp file in the current folder and below it.
function(postrider_library target)
  file(GLOB_RECURSE sources RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}"
    CONFIGURE_DEPENDS *.cpp)
  add_library(${target} STATIC ${sources} ${ARGN})
  postrider_mark_cold(${sources})
endfunction()
