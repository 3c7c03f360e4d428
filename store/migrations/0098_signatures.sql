-- Older nodes cannot parse the newer words of `endpoint.signature` or load a
-- secret under 16 bytes, and they ignore a webhook source's `signature`.
insert into postrider.feature values ('signatures', 98, false);
