"""Real services on the lab's nodes, each of which loses its node under load."""
