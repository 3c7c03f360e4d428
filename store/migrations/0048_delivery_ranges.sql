-- Invalid rows are repaired first, or the constraint would fail every batch that
-- updates one. That scan does not block producers, and `not valid` avoids a
-- second one under the exclusive lock.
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

-- A public id holds 48 bits of `id`; api.max_body is at most 64 MiB.
alter table postrider.delivery add constraint delivery_ranges check (
  id between 1 and 281474976710655 and partition between 0 and 255
  and attempts >= 0 and max_attempts > 0
  and size between 0 and 67108864) not valid;
