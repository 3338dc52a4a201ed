"""Injects faults into a cluster on the lab's nodes and checks its guarantees after each one."""
