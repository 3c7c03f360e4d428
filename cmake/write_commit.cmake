cmake_minimum_required(VERSION 3.25...4.4)
# Writes the source that knows the commit, when it is another than before.
# Run as: cmake -DROOT=<source dir> -DOUTPUT=<file> -P write_commit.cmake
execute_process(COMMAND git -C "${ROOT}" describe --always --dirty --abbrev=12
    --exclude=*
  OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE
  RESULT_VARIABLE failed ERROR_QUIET)
# A source archive may be unpacked inside an unrelated repository.
if(failed OR NOT EXISTS "${ROOT}/.git")
  set(commit "unknown")
endif()
file(CONFIGURE OUTPUT "${OUTPUT}" CONTENT
"#include \"bench/load/report/bench_report.hpp\"

namespace postrider::app {

std::string commit() {
  return \"@commit@\";
}

} // namespace postrider::app
" @ONLY)
