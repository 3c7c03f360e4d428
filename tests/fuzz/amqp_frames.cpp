// A broker's bytes give the same frames however they are split.
#include "targets/rabbitmq/frame_reader.hpp"
#include "tests/fuzz/pieces.hpp"

#include <initializer_list>
#include <tuple>
#include <vector>

using namespace postrider;
using fuzz::always;
using targets::rabbitmq::broker_frame;

namespace {

auto frames_of(std::initializer_list<std::string_view> pieces) {
  std::vector<std::tuple<broker_frame::kind, int, std::string, std::uint64_t>>
      out;
  targets::rabbitmq::frame_reader reader;
  for (const auto piece : pieces) {
    reader.append(piece);
    while (const auto frame = reader.next()) {
      always(frame->text.size() <= 255, "a short string has at most 255 bytes");
      out.emplace_back(frame->what, frame->channel, frame->text, frame->tag);
      if (frame->what == broker_frame::kind::malformed)
        return out;
    }
  }
  return out;
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto bytes = fuzz::text_of(data, size);
  const auto split = fuzz::split_of(bytes);
  always(frames_of({bytes})
             == frames_of({bytes.substr(0, split), bytes.substr(split)}),
         "the split makes no difference");
  return 0;
}
