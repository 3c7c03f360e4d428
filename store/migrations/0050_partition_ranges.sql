-- Leases are acquired in batches, so one counter that overflows would keep a node
-- from acquiring any. A lease that never expires would strand its partition.
alter table postrider.partition add constraint partition_ranges check (
  epoch between 0 and 1e18::bigint and crashes between 0 and 1e9::int
  and suspect_crashes between 0 and 1e9::int
  and expires_at < '2200-01-01 00:00+00');
