// Splitting a script and expanding its Citus markers only ever remove text.
#include "store/citus/script.hpp"
#include "store/error.hpp"
#include "store/pg/dialect.hpp"
#include "tests/fuzz/pieces.hpp"

using namespace postrider;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto text = fuzz::text_of(data, size);
  const char* end = text.data();
  for (const auto statement : store::citus::split_statements(text)) {
    fuzz::always(!statement.empty() && statement.data() >= end,
                 "statements are in order and do not overlap");
    end = statement.data() + statement.size();
    const auto again = store::citus::split_statements(statement);
    fuzz::always(again.size() == 1 && again[0] == statement,
                 "a statement splits into itself");
  }
  try {
    const auto expanded = store::citus::expand(text);
    fuzz::always(expanded.size() <= text.size(), "nothing is added");
    fuzz::always(text.find("/*") != text.npos || expanded == text,
                 "text without comments is unchanged");
  } catch (const store::error&) {
    return 0;
  }
  return 0;
}
