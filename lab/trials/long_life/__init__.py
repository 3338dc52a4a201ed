"""Years of service: ageing under load, and the change of a key."""
