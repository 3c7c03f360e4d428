// In any envelope, a row fails or becomes an event that can be sent. The lines
// of the input are its type, headers and payload.
#include "core/names.hpp"
#include "core/table_name.hpp"
#include "sources/outbox/row_event.hpp"
#include "tests/fuzz/pieces.hpp"

using namespace postrider;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  auto text = fuzz::text_of(data, size);
  if (const auto table = split_table_name(text))
    fuzz::always(!table->name.empty(), "a table has a name");
  store::outbox_row row;
  row.id = "1";
  for (auto* value : {&row.type, &row.headers}) {
    const auto line = text.substr(0, text.find('\n'));
    if (!line.empty())
      *value = line;
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
  row.payload = text;
  source_settings source;
  source.tenant = "acme";
  using enum row_envelope;
  for (const auto envelope : {none, symfony, watermill, cap, masstransit}) {
    source.mapping.envelope = envelope;
    const auto result = sources::to_event(row, source, {});
    if (const auto* event = std::get_if<new_event>(&result)) {
      fuzz::always(is_event_type(event->type), "the type is valid");
      for (const auto& field : event->headers)
        fuzz::always(!refuse_header(field), "every header is valid");
    }
  }
  return 0;
}
