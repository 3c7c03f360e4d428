-- `postrider process` registers with the role `api`, which every release leaves
-- out when it divides the partitions, and sets this.
alter table postrider.node
  add column processor boolean not null default false;
