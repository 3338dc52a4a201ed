"""Trials of the store for applications. lab/trials/coordination starts them."""
