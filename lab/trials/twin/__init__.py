"""Plays random scenarios on Pacemaker and on Systole, and compares what the world sees."""
