-- A delivery's final attempts after the one with this number and time. The bound
-- on the time skips earlier days, and allows for a clock that was set back.
create or replace function postrider.later_ends(
  home smallint, id bigint, number smallint, at timestamptz)
returns setof smallint
language sql stable rows 1 as $$
  select a.number from postrider.attempt as a
  where a.delivery = $2 and a.final and a.number > $3
    and a.at > $4 - interval '2 h'
    /*citus: and a.partition = $1 */
$$;
