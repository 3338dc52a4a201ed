"""Checks the command line of a file of trials, and hands it to pytest. See lab/harness/run."""
import importlib
import shlex
import signal
import sys

import pytest

from harness.selection import names_in, parse


def main(name: str, *words: str) -> int:
    module = importlib.import_module(name)
    if parse(module, words).list:
        print(*names_in(module), sep="\n")
        return 0
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the nodes are switched off
    return pytest.main([str(module.__file__), f"--trial-options={shlex.join(words)}"])


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
