# FILES: the built dashboard; OUTPUT: the C++ file that holds each of them, plain
# and compressed.
set(type.css "text/css; charset=utf-8")
set(type.html "text/html; charset=utf-8")
set(type.js "text/javascript; charset=utf-8")
set(type.svg "image/svg+xml")
set(type.txt "text/plain; charset=utf-8")

function(read_literal file out)
  file(READ "${file}" bytes HEX)
  string(REGEX REPLACE "(..)" "\\\\x\\1" bytes "${bytes}")
  set(${out} "\"${bytes}\"sv" PARENT_SCOPE)
endfunction()

set(rows "")
foreach(file IN LISTS FILES)
  get_filename_component(name "${file}" NAME)
  get_filename_component(suffix "${file}" LAST_EXT)
  if(NOT DEFINED type${suffix})
    message(FATAL_ERROR "${file}: add its content type to this script")
  endif()
  execute_process(COMMAND gzip -9 --no-name INPUT_FILE "${file}"
    OUTPUT_FILE "${OUTPUT}.gz" COMMAND_ERROR_IS_FATAL ANY)
  read_literal("${file}" plain)
  read_literal("${OUTPUT}.gz" gzipped)
  file(REMOVE "${OUTPUT}.gz")
  file(SHA256 "${file}" digest)
  string(APPEND rows "  {\"${name}\", \"${type${suffix}}\", \"${digest}\",
   ${plain},
   ${gzipped}},
")
endforeach()
file(WRITE "${OUTPUT}" "#include \"api/ui/assets.hpp\"

#pragma GCC diagnostic ignored \"-Woverlength-strings\"

namespace postrider::api {

namespace {

using namespace std::string_view_literals;

constexpr ui_asset all[] = {
${rows}};

} // namespace

std::span<const ui_asset> ui_assets() { return all; }

} // namespace postrider::api
")
