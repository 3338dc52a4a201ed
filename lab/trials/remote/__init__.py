"""Trials of remote nodes and bundles. ci/lab/remote-nodes starts them."""
