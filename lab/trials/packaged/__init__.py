"""Trials of the packages: in place of Pacemaker, as RPMs, and on other platforms."""
