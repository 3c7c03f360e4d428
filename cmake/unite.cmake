option(POSTRIDER_UNITE "Compile several sources as one unit" ON)

# The names that a clang-formatted source declares in anonymous namespaces.
function(postrider_private_names source out)
  file(READ "${source}" text)
  string(REGEX MATCH "\nnamespace {.*\n} // namespace\n" text "${text}")
  string(REGEX REPLACE " (final|:) [^\n]*" " {" text "${text}")
  string(REPLACE "[]" "" text "${text}")
  string(REPLACE "[[noreturn]] " "" text "${text}")
  string(REGEX MATCHALL "\n[a-z][A-Za-z0-9_:<>,*& ]*[({=]" names "${text}")
  # Also leaves out the lines of SQL in raw strings.
  list(FILTER names EXCLUDE REGEX "^\n(namespace|select|where|set|with|from) ")
  list(TRANSFORM names REPLACE ".*[ \n]([A-Za-z0-9_:]+) ?[({=]$" "\\1")
  set(${out} "${names}" PARENT_SCOPE)
endfunction()

# postrider_unite(<target> [<overloaded name>...])
# Makes the target a unity build, so that templates and inline functions are
# compiled once for many sources. Each source joins the first unit that has
# room and shares no private name with it, other than the listed overloads.
# CMake's own unity files have absolute paths, with which ccache shares nothing
# between checkouts. Set SKIP_UNITY_BUILD_INCLUSION first on a source that has
# options of its own.
#
# Sources with failpoints get units of their own: the fault tests link their own
# copies, and the linker must not need anything else from those units.
function(postrider_unite target)
  if(NOT POSTRIDER_UNITE)
    return()
  endif()
  set(max_sources 40)
  # GCC takes a unit's file for a header, whose types are everybody's.
  target_compile_options(${target} PRIVATE
    $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  set_target_properties(${target} PROPERTIES postrider_united ON)
  get_target_property(with_failpoints ${target} postrider_failpoints)
  get_target_property(sources ${target} SOURCES)
  set(compiled ${sources})
  set(units "")
  list(FILTER sources INCLUDE REGEX "[.]cpp$")
  foreach(source IN LISTS sources)
    get_source_file_property(generated ${source} GENERATED)
    get_source_file_property(skip ${source} SKIP_UNITY_BUILD_INCLUSION)
    if(generated OR skip)
      continue()
    endif()
    set(kind part)
    if(source IN_LIST with_failpoints)
      set(kind apart) # the word "failpoint" must not reach the binary
    endif()
    postrider_private_names(${source} names)
    list(REMOVE_ITEM names ${ARGN})
    foreach(number RANGE 99)
      set(unit ${kind}${number})
      set(others "${names_in_${unit}}")
      list(REMOVE_ITEM others ${names})
      list(LENGTH sources_in_${unit} size)
      if("${others}" STREQUAL "${names_in_${unit}}" AND size LESS max_sources)
        break()
      endif()
    endforeach()
    list(APPEND names_in_${unit} ${names})
    list(REMOVE_ITEM compiled ${source})
    cmake_path(ABSOLUTE_PATH source NORMALIZE)
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY "${CMAKE_SOURCE_DIR}")
    list(APPEND sources_in_${unit} "#include \"${source}\"\n")
    list(APPEND units ${unit})
  endforeach()
  list(REMOVE_DUPLICATES units)
  foreach(unit IN LISTS units)
    set(file "${CMAKE_CURRENT_BINARY_DIR}/Unity/${target}_${unit}.cpp")
    list(JOIN sources_in_${unit} "" content)
    file(CONFIGURE OUTPUT "${file}" CONTENT "${content}" @ONLY)
    list(APPEND compiled "${file}")
  endforeach()
  set_target_properties(${target} PROPERTIES SOURCES "${compiled}")
endfunction()

# postrider_failpoints(<target> <source>...)
# Says which sources of a library hold failpoints.
function(postrider_failpoints target)
  set_target_properties(${target} PROPERTIES postrider_failpoints "${ARGN}")
  list(TRANSFORM ARGN PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/"
    OUTPUT_VARIABLE paths)
  set_property(GLOBAL APPEND PROPERTY postrider_failpoints ${paths})
endfunction()
