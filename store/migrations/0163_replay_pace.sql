-- A replay paces itself by each endpoint's backlog. An older node would repeat
-- what the endpoints that are ahead of the operation's position have had.
insert into postrider.feature values ('replay_pace', 163, false);

alter table postrider.operation add column pace text;
