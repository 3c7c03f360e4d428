-- Whether an event's headers name this Svix channel. The text search spares most
-- events the exact test.
create or replace function postrider.has_channel(headers jsonb, channel text)
returns boolean
language sql immutable as $$
  select case when strpos(headers::text, channel) > 0
              then coalesce(postrider.filter_variables('', headers)
                              #> '{headers,svix-channels}' ? channel, false)
              else false end
$$;
