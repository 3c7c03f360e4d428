create index operation_state on postrider.operation (state, id);
