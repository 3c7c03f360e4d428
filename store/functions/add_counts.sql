-- Operands are clamped to 0..2^40, so that a damaged row cannot overflow.
create or replace function postrider.add_counts(a bigint[], b bigint[]) returns bigint[]
language sql immutable parallel safe as $$
  select array_agg(least(greatest(x, 0), 1099511627776)
                   + least(greatest(y, 0), 1099511627776) order by place)
  from unnest(a, b) with ordinality as both_of(x, y, place)
$$;
