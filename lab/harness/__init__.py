"""The base of all trials: one cluster over several kinds of nodes. See lab/README.md."""
