"""Faults that could mislead recovery on evidence. lab/trials/evidence runs them."""
