"""Services whose processes are killed."""
