#pragma once

#include "sources/outbox/publish_rows.hpp"
#include "store/sources/write_back/write_back_reader.hpp"

namespace postrider::sources {

/// A port that has `reader` follow every stored event that has deliveries.
ingest_port followed_ingest(ingest_port ingest,
                            store::write_back_reader& reader);

} // namespace postrider::sources
