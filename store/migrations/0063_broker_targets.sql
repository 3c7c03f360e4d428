-- The settings of a broker endpoint: a JSON object of texts.
alter table postrider.endpoint add column target text;
