# postrider_precompile(<target> [HEADERS <more>...] [LIKE <other>])
# The headers of libraries that most of the target's sources include, compiled
# once; LIKE takes those of another target that is compiled with the same
# options. Never a header of ours: a change would compile everything anew, and
# every file has to include what it needs all the same.
option(POSTRIDER_PRECOMPILE "Compile the headers of libraries once" ON)

# Clang's precompiled headers contain absolute paths, as does the redundant
# -include that CMake adds, so ccache would share nothing between checkouts.
# It hashes a .sum file instead, and still every header behind it.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang"
    AND "CCACHE_DEPEND=1" IN_LIST CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -Xclang -include-pch -Xclang <PCH_FILE>)
  list(PREPEND CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_PCH_EXTSUM=1)
endif()

function(postrider_precompile target)
  cmake_parse_arguments(arg "" "LIKE" "HEADERS" ${ARGN})
  if(NOT POSTRIDER_PRECOMPILE)
    return()
  endif()
  set_target_properties(${target} PROPERTIES postrider_precompiled "${ARGN}")
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # In code that it inlines from a precompiled header GCC 12 sees overflows that
    # are none: what it knows of a system header is lost there. And ccache keeps
    # nothing that was compiled with such a header without the last of these.
    target_compile_options(${target} PRIVATE -Wno-array-bounds
      -Wno-stringop-overflow -Wno-stringop-overread -fpch-preprocess)
  endif()
  if(arg_LIKE AND TARGET ${arg_LIKE}_hot) # see cold_sources.cmake
    target_precompile_headers(${target} REUSE_FROM ${arg_LIKE}_hot)
  elseif(arg_LIKE)
    target_precompile_headers(${target} REUSE_FROM ${arg_LIKE})
  else()
    target_precompile_headers(${target} PRIVATE
      <algorithm> <array> <atomic> <charconv> <chrono> <cstdint> <deque>
      <functional> <map> <memory> <mutex> <optional> <set> <span> <sstream>
      <stdexcept> <string> <string_view> <thread> <unordered_map>
      <unordered_set> <utility> <variant> <vector>
      ${arg_HEADERS})
    file(CONFIGURE OUTPUT "CMakeFiles/${target}.dir/cmake_pch.hxx.pch.sum"
      CONTENT "${target}\n")
  endif()
endfunction()
