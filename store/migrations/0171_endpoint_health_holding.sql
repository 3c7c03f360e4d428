-- The endpoints that `surplus_deliveries` looks at.
create index endpoint_health_holding on postrider.endpoint_health (endpoint)
  where intake = 'held' or state = 'suspended';
