-- An older node would send Content-Encoding: gzip with a body that it has wrapped.
insert into postrider.feature values ('gzip_payloads', 111, false);
