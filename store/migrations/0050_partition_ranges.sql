-- Leases are acquired in batches, so one counter that overflows would keep a node
-- from acquiring any. A lease that never expires would strand its partition.
update postrider.partition
set epoch = case when epoch between 0 and 1e18::bigint then epoch else 0 end,
    crashes = 0, suspect_crashes = 0, expires_at = least(expires_at, now())
where not (epoch between 0 and 1e18::bigint and crashes between 0 and 1e9::int
           and suspect_crashes between 0 and 1e9::int
           and expires_at < '2200-01-01 00:00+00');

alter table postrider.partition add constraint partition_ranges check (
  epoch between 0 and 1e18::bigint and crashes between 0 and 1e9::int
  and suspect_crashes between 0 and 1e9::int
  and expires_at < '2200-01-01 00:00+00');
