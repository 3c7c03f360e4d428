-- Finds a delivery that was scheduled by its public id.
create index replayed_scheduled on postrider.replayed (scheduled_as)
  where scheduled_as is not null;
