alter table postrider.source_failure add column content_type bytea;

alter table postrider.source
  -- The furthest that the source has let its replication slot advance. Null if
  -- it has no slot, and 0 if the position is unknown.
  add column slot_position bigint,
  -- Differs from `epoch` after an older node, which records no position, has
  -- owned the source.
  add column slot_epoch bigint,
  -- Both are set until an operator acknowledges the loss.
  add column slot_lost_at timestamptz,
  add column slot_loss text;
