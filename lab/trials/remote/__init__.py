"""Trials of remote nodes and bundles. lab/trials/remote-nodes starts them."""
