create or replace function postrider.schema_matches(
  rules jsonb, pattern jsonb, subject text) returns boolean
language plpgsql immutable parallel safe as $$
-- The automata are described in core/schema/pattern_automaton.hpp.
declare
  automata jsonb;
  automaton jsonb;
  bounds int[];
  columns jsonb;
  transitions jsonb;
  state int;
  letter text;
begin
  if jsonb_typeof(pattern) = 'string' then
    return subject ~ ((pattern #>> '{}') collate "C");
  end if;
  automata := rules -> (pattern -> 'entry')::int;
  <<passes>>
  for i in 0 .. jsonb_array_length(automata) - 1 loop
    automaton := automata -> i;
    bounds := translate(automaton ->> 'bounds', '[]', '{}')::int[];
    columns := automaton -> 'columns';
    transitions := automaton -> 'table';
    state := 0;
    foreach letter in array string_to_array(
      case when (automaton -> 'backward')::boolean then reverse(subject)
           else subject end, null)
    loop
      state := (transitions -> (
        state + (columns -> (width_bucket(ascii(letter), bounds) - 1))::int))::int;
      continue passes when state < 0;
    end loop;
    if (transitions -> state)::int >= 0 then
      return false;
    end if;
  end loop;
  return true;
end $$;
