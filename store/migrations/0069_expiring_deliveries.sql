-- Only deliveries of events with `expires_at` enter it.
create index delivery_expires on postrider.delivery (deadline) where expires;
