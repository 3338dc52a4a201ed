"""Runs the trials that the arguments name, each on new nodes."""
import sys

from campaign.named_trials import main
from lasting.site import Site
from lasting.trials import TRIALS

if __name__ == "__main__":
    sys.exit(main(TRIALS, Site))
