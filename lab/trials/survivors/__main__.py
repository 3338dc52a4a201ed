"""Runs the rows that the arguments name, each on new nodes."""
import sys

from campaign.named_trials import main
from survivors.rows import ROWS
from survivors.site import Site

if __name__ == "__main__":
    sys.exit(main(ROWS, Site))
