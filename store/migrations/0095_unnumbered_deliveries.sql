-- For `number_in_order`. A success on the first attempt never enters it. The
-- predicate is worded unlike that of delivery_blockers, so that no statement can
-- use both.
create index delivery_unnumbered on postrider.delivery
  ((-endpoint), stream, (id + 0))
  where due_at is not null and sequence is null and overtaken is not true;
