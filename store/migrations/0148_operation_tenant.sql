create index operation_tenant on postrider.operation (tenant, id);
