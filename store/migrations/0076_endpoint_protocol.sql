-- Older nodes ignore the column and always use HTTP/1.1.
alter table postrider.endpoint add column http2 boolean not null default true;
