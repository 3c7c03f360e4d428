create or replace function postrider.run_again() returns text
language plpgsql as $$
begin
  raise 'an idempotency key changed hands meanwhile: run the transaction again'
    using errcode = 'serialization_failure';
end $$;
