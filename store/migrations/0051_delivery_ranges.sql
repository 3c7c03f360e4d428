-- A public id holds 48 bits of `id`; api.max_body is at most 64 MiB.
alter table postrider.delivery add constraint delivery_ranges check (
  id between 1 and 281474976710655 and partition between 0 and 255
  and attempts >= 0 and max_attempts > 0
  and size between 0 and 67108864) not valid;
