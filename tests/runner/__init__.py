"""The stages of ci/test: which ones run, in which order, and the report."""
