create index operation_ended on postrider.operation (ended_at)
  where ended_at is not null;
