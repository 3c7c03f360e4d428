create or replace function postrider.refuse(field text, problem text, advice text)
returns void
language plpgsql as $$
begin
  raise 'postrider: %: %', field, problem
    using errcode = 'invalid_parameter_value', hint = advice;
end $$;
