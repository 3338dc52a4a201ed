"""Whole Debian machines with packages, units and ssh, and the trials that need them."""
