"""The loss of nodes under each quorum setting. lab/trials/lost-nodes starts the rows."""
