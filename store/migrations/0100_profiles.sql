-- The names of the fields that the endpoint's profile supplied. Any node can
-- then remove them, even if its configuration lacks the profile.
alter table postrider.endpoint add column profile_fields text;

-- Older nodes reject an update that repeats the name of a newer profile, and
-- never retry a 401 or 403 under one.
insert into postrider.feature values ('profiles', 100, false);
