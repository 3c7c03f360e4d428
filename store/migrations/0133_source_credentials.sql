-- An older node could not read a source with the provider basic or token.
insert into postrider.feature values ('source_credentials', 133, true);
