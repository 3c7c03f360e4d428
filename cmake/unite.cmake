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
  list(FILTER names EXCLUDE REGEX
    "^\n(namespace|select|where|set|with|from|on|values|left|cross|join) ")
  list(TRANSFORM names REPLACE ".*[ \n]([A-Za-z0-9_:]+) ?[({=]$" "\\1")
  set(${out} "${names}" PARENT_SCOPE)
endfunction()

# Divides sources into units of about the same size, named <prefix><number>.cpp,
# and returns their paths. Neighbours stay together, since they use the same
# templates, unless they share a private name that is not in `overloads`.
function(postrider_write_units prefix sources overloads out)
  set(max_sources 50)
  list(LENGTH sources total)
  math(EXPR count "(${total} + ${max_sources} - 1) / ${max_sources}")
  set(index 0)
  set(units "")
  foreach(source IN LISTS sources)
    postrider_private_names(${source} names)
    list(REMOVE_ITEM names ${overloads})
    foreach(try RANGE 99)
      set(unit ${try})
      if(try LESS count)
        math(EXPR unit "(${index} * ${count} / ${total} + ${try}) % ${count}")
      endif()
      set(others "${names_in_${unit}}")
      list(REMOVE_ITEM others ${names})
      if("${others}" STREQUAL "${names_in_${unit}}")
        break()
      endif()
    endforeach()
    list(APPEND names_in_${unit} ${names})
    cmake_path(ABSOLUTE_PATH source NORMALIZE)
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY "${CMAKE_SOURCE_DIR}")
    string(APPEND content_of_${unit} "#include \"${source}\"\n")
    list(APPEND units ${unit})
    math(EXPR index "${index} + 1")
  endforeach()
  list(REMOVE_DUPLICATES units)
  set(files "")
  foreach(unit IN LISTS units)
    set(file "${CMAKE_CURRENT_BINARY_DIR}/Unity/${prefix}${unit}.cpp")
    file(CONFIGURE OUTPUT "${file}" CONTENT "${content_of_${unit}}" @ONLY)
    list(APPEND files "${file}")
  endforeach()
  set(${out} "${files}" PARENT_SCOPE)
endfunction()

# postrider_unite(<target> [<overloaded name>...])
# Makes the target a unity build, so that templates and inline functions are
# compiled once for many sources. CMake's own unity files have absolute paths,
# with which ccache shares nothing between checkouts. Set
# SKIP_UNITY_BUILD_INCLUSION first on a source that has options of its own.
#
# Sources with failpoints get units of their own: the fault tests link their own
# copies, and the linker must not need anything else from those units. So do
# the sources of cold_sources.cmake, which are optimized less.
function(postrider_unite target)
  if(NOT POSTRIDER_UNITE)
    return()
  endif()
  # GCC takes a unit's file for a header, whose types are everybody's.
  target_compile_options(${target} PRIVATE
    $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  set_target_properties(${target} PROPERTIES postrider_united ON)
  get_target_property(with_failpoints ${target} postrider_failpoints)
  get_target_property(sources ${target} SOURCES)
  set(compiled "")
  foreach(source IN LISTS sources)
    get_source_file_property(generated ${source} GENERATED)
    get_source_file_property(skip ${source} SKIP_UNITY_BUILD_INCLUSION)
    get_source_file_property(is_cold ${source} postrider_cold)
    if(generated OR skip OR NOT source MATCHES "[.]cpp$")
      list(APPEND compiled ${source})
    elseif(source IN_LIST with_failpoints)
      list(APPEND sources_apart ${source}) # "failpoint" must not reach the binary
    elseif(is_cold)
      list(APPEND sources_cold ${source})
    else()
      list(APPEND sources_part ${source})
    endif()
  endforeach()
  foreach(kind IN ITEMS part apart cold)
    postrider_write_units(${target}_${kind} "${sources_${kind}}" "${ARGN}" units_${kind})
  endforeach()
  set(units ${units_part} ${units_apart})
  if(units_cold)
    postrider_split_hot_and_cold(${target} "${units}" "${units_cold}" units)
  endif()
  list(APPEND compiled ${units})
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
