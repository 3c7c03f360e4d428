// A broker's bytes give messages or an error.
#include "core/json/json_text.hpp"
#include "targets/rabbitmq/delivery_reader.hpp"
#include "targets/rabbitmq/field_table.hpp"
#include "targets/rabbitmq/frame_reader.hpp"
#include "tests/fuzz/pieces.hpp"

using namespace postrider;
using namespace targets::rabbitmq;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  // One field whose value is a table that has all of the input.
  const auto table =
      std::string{"\0F\x7f\0\0\0", 6}.append(fuzz::text_of(data, size));
  fuzz::always(std::holds_alternative<api::json_value>(
                   api::read_json(read_field_table({table}).at(0).value)),
               "a nested table becomes valid JSON");
  frame_reader frames;
  delivery_reader deliveries;
  const auto take = [&](std::uint8_t type, std::string_view payload) {
    deliveries.read(type, payload);
    if (const auto whole = deliveries.take()) {
      fuzz::always(whole->body.size() < size, "the body comes from the input");
      fuzz::always(find_header(whole->properties, "routing_key").has_value(),
                   "a message starts with basic.deliver");
    }
    return true;
  };
  frames.append(fuzz::text_of(data, size));
  try {
    frames.next(take);
  } catch (const targets::consumer_error& error) {
    fuzz::always(std::string_view{error.what()}.starts_with("malformed"),
                 "the error names its cause");
  }
  return 0;
}
