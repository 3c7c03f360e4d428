// A replication message yields only views into itself, and is rejected once it
// is truncated or extended.
#include "store/sources/replication/pgoutput.hpp"
#include "tests/fuzz/pieces.hpp"

#include <string>

using namespace postrider;
using fuzz::always;
namespace pgoutput = store::pgoutput;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto bytes = fuzz::text_of(data, size);
  const auto message = pgoutput::parse(bytes);
  if (!message || std::holds_alternative<pgoutput::ignored>(*message))
    return 0;
  always(!pgoutput::parse(bytes.substr(0, fuzz::split_of(bytes))),
         "a truncated message is rejected");
  always(!pgoutput::parse(std::string{bytes} + '\0'),
         "trailing bytes are rejected");
  const auto check = [&](std::string_view view) {
    always(view.empty()
               || (view.begin() >= bytes.begin() && view.end() <= bytes.end()),
           "a view lies inside the message");
  };
  if (const auto* relation = std::get_if<pgoutput::relation>(&*message)) {
    check(relation->schema);
    check(relation->name);
    for (const auto& column : relation->columns)
      check(column.name);
  } else if (const auto* insert = std::get_if<pgoutput::insert>(&*message)) {
    for (const auto& value : insert->values)
      check(value.text);
  }
  return 0;
}
