alter table postrider.scheduled_delivery
  add column tenant text collate "C",
  add column unchecked boolean;
