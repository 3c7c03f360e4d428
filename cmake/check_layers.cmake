cmake_minimum_required(VERSION 3.25...4.4)
# Rejects an include that goes up or sideways in the layers, and a library that
# is used outside the folder that owns it.
# Run as: cmake -DROOT=<source dir> -P check_layers.cmake

# Lowest first. Folders of one layer may not include each other.
set(layers "core" "net store config" "ingest targets" "sources" "api actors"
  "node" "bench/load" "cli" "app")
# The same for the folders of store/, above the files that are directly in it.
set(store_layers "pg" "citus history secrets" "ingest migrate queue"
  "catalog" "bench maintenance notifications sources")
# <pattern of the header>=<folder that owns it>
set(owners "caf/=actors" "pqxx|libpq=store" "boost/asio|boost/beast|ares=net"
  "nghttp2/=net/client/http2" "prometheus/=node/metrics" "toml=config" "CLI/=cli"
  "amqp=targets/rabbitmq" "librdkafka/=targets/kafka"
  "mysql|mariadb|errmsg=store/sources/mysql" "curl/=net/smtp")

function(check_file name allowed)
  file(STRINGS "${ROOT}/${name}" lines REGEX "^#include")
  foreach(line IN LISTS lines)
    if(line MATCHES "^#include \"" AND NOT line MATCHES "\"(${allowed})/")
      message(SEND_ERROR "${name}: include crosses a layer: ${line}")
    endif()
  endforeach()
  foreach(rule IN LISTS owners)
    string(REPLACE "=" ";" rule "${rule}")
    list(POP_FRONT rule header owner)
    if(lines MATCHES "<(${header})" AND NOT name MATCHES "^${owner}/")
      message(SEND_ERROR "${name}: only ${owner}/ may include <${header}>")
    endif()
  endforeach()
endfunction()

set(below "")
foreach(layer IN LISTS layers)
  separate_arguments(layer)
  foreach(folder IN LISTS layer)
    file(GLOB_RECURSE names RELATIVE "${ROOT}" "${ROOT}/${folder}/*.[ch]pp")
    string(JOIN "|" allowed ${below} ${folder})
    foreach(name IN LISTS names)
      check_file("${name}" "${allowed}")
    endforeach()
  endforeach()
  list(APPEND below ${layer})
endforeach()

file(GLOB_RECURSE names RELATIVE "${ROOT}" "${ROOT}/store/*.[ch]pp")
foreach(name IN LISTS names)
  # A file that is in no layer may include no folder.
  set(allowed "none")
  set(below "")
  foreach(layer IN LISTS store_layers)
    string(REPLACE " " "|" layer "${layer}")
    if(name MATCHES "^store/(${layer})/")
      set(allowed "${below}${CMAKE_MATCH_1}")
    endif()
    string(APPEND below "${layer}|")
  endforeach()
  file(STRINGS "${ROOT}/${name}" lines REGEX "^#include \"store/[a-z_]+/")
  list(FILTER lines EXCLUDE REGEX "\"store/(${allowed})/")
  foreach(line IN LISTS lines)
    message(SEND_ERROR "${name}: include crosses a layer: ${line}")
  endforeach()
endforeach()
