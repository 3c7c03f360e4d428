create index operation_recover on postrider.operation ((endpoints[1]), id)
  where kind = 'recover';
