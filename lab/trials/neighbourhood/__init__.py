"""The trials of lab/trials/neighbours."""
