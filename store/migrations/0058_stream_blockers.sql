-- The deliveries that can block a strict stream. A success on the first attempt
-- never enters it. The expression and the predicate match no other statement, so
-- every prepared plan keeps its index.
create index delivery_blockers on postrider.delivery
  ((-endpoint), stream, (coalesce(stream_order, id * 16384)))
  where due_at is not null and overtaken is null;
