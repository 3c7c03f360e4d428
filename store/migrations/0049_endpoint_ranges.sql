-- Publishing derives a delivery's partition and deadline from these columns, so
-- one invalid endpoint would fail a whole batch of events.
alter table postrider.endpoint add constraint endpoint_ranges check (
  partition between 0 and 255 and max_age <= '200 years') not valid;
