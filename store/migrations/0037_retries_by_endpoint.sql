-- Reads one endpoint's due retries without scanning those of the others. The
-- expression and the predicate match no other statement, so every prepared
-- plan keeps its index.
create index delivery_retries on postrider.delivery ((endpoint + 0), due_at)
  where state = 'retrying';
