// A pattern is refused with an error, or its stored form compiles the same way.
#include "core/filter/filter.hpp"

#include "tests/fuzz/pieces.hpp"

using namespace postrider;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto text = fuzz::text_of(data, size);
  const auto parsed = api::read_json(text);
  const auto* pattern = std::get_if<api::json_value>(&parsed);
  if (!pattern)
    return 0;
  api::faults found;
  const auto compiled = filter::compile(*pattern, "", found);
  fuzz::always(compiled.has_value() == found.empty(), "a refusal has a cause");
  if (!compiled)
    return 0;
  fuzz::always(compiled->predicate.find('\0') == std::string::npos,
               "the predicate has no NUL");
  const auto again = filter::compile(compiled->pattern);
  fuzz::always(again && again->predicate == compiled->predicate
                   && again->cost == compiled->cost,
               "the stored pattern means the same");
  return 0;
}
