"""Trials with one fault that stays. lab/trials/lasting-faults starts them."""
