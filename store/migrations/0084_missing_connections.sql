-- What a node cannot do for lack of a database connection. It gives up its
-- leases, or its readiness, only if another node is better off.
alter table postrider.node
  add column impaired text not null default 'no'
    check (impaired in ('no', 'partly', 'delivery'));
