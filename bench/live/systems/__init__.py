"""How each compared server is configured, started and called."""
