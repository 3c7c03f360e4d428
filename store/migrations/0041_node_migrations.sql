-- The number of migrations in a node's binary, or 0 if the binary predates this
-- column. A format that older nodes would misread stays off while one is running.
alter table postrider.node add column migrations int not null default 0;
