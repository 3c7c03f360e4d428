-- The same elements with subscripts that start at 1.
create or replace function postrider.one_based(field text, given anyarray)
returns anyarray
language plpgsql immutable strict as $$
begin
  if array_ndims(given) > 1 then
    perform refuse(field, format('has %s dimensions', array_ndims(given)),
                   'pass one element per event, and a JSON array as a string');
  elsif array_lower(given, 1) <> 1 then
    return given[:];
  end if;
  return given;
end $$;
