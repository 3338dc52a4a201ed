"""Trials of the store for applications. ci/lab/coordination starts them."""
