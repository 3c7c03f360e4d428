create or replace function postrider.run_again() returns text
language plpgsql as $$
begin
  raise 'an idempotency key was modified concurrently: retry the transaction'
    using errcode = 'serialization_failure';
end $$;
