-- max_attempts = -n: the delivery was reset after n attempts, which no longer
-- count against its endpoint's retry policy.
alter table postrider.delivery
  drop constraint delivery_ranges,
  add constraint delivery_ranges check (
    id between 1 and 281474976710655 and partition between 0 and 255
    and attempts >= 0 and max_attempts <> 0 and max_attempts >= -attempts
    and size between 0 and 67108864) not valid;
