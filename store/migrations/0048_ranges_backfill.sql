-- Repairs rows that violate the *_ranges constraints of later migrations. Even a
-- `not valid` constraint fails every batch that updates such a row.
update postrider.delivery
set id = case when id between 1 and 281474976710655 then id
              else nextval('postrider.delivery_id') end,
    partition = partition & 255,
    attempts = greatest(attempts, 0),
    max_attempts = case when max_attempts > 0 then max_attempts end,
    size = least(greatest(size, 0), 67108864)
where not (id between 1 and 281474976710655 and partition between 0 and 255
           and attempts >= 0 and max_attempts > 0
           and size between 0 and 67108864);

update postrider.endpoint_health set partition = partition & 255
where partition not between 0 and 255;
update postrider.endpoint
set partition = partition & 255, max_age = least(max_age, '200 years')
where partition not between 0 and 255 or max_age > '200 years';

update postrider.partition
set epoch = case when epoch between 0 and 1e18::bigint then epoch else 0 end,
    crashes = 0, suspect_crashes = 0, expires_at = least(expires_at, now())
where not (epoch between 0 and 1e18::bigint and crashes between 0 and 1e9::int
           and suspect_crashes between 0 and 1e9::int
           and expires_at < '2200-01-01 00:00+00');
