-- The rules of core/schedule.hpp.
create or replace function postrider.check_schedule(
  label text, deliver_at timestamptz, expires_at timestamptz) returns void
language plpgsql stable
set search_path = postrider, pg_temp as $$
declare
  horizon constant timestamptz := now() + interval '17520 h';
  advice constant text := 'give a finite time at most 730 days from now, or null';
begin
  if not isfinite(deliver_at) or deliver_at > horizon then
    perform refuse(label || 'deliver_at', 'is out of range', advice);
  elsif not isfinite(expires_at) or expires_at > horizon then
    perform refuse(label || 'expires_at', 'is out of range', advice);
  elsif expires_at <= deliver_at then
    perform refuse(label || 'expires_at', 'is not after deliver_at',
                   'the event could never be sent');
  end if;
end $$;
