"""Passing and lasting troubles of a database and its file system."""
