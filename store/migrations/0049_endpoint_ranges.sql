-- Publishing derives a delivery's partition and deadline from these columns, so
-- one invalid endpoint would fail a whole batch of events.
update postrider.endpoint_health set partition = partition & 255
where partition not between 0 and 255;
update postrider.endpoint
set partition = partition & 255, max_age = least(max_age, '200 years')
where partition not between 0 and 255 or max_age > '200 years';

alter table postrider.endpoint add constraint endpoint_ranges check (
  partition between 0 and 255 and max_age <= '200 years') not valid;
