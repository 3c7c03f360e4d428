#pragma once

#include "sources/outbox/publish_rows.hpp"

namespace postrider::sources {

/// `publish_rows` for Kafka records, with four commits at a time, each of other
/// partitions. Calls `ingest` from four threads. The rows of a partition must
/// be adjacent. Moves the rows that have an outcome to the front, and keeps the
/// order within each partition.
batch_outcome publish_partitions(std::span<store::outbox_row> rows,
                                 const source_settings& source,
                                 const event_rules& rules,
                                 const ingest_port& ingest);

} // namespace postrider::sources
