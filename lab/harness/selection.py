"""The command line of a file of trials.

Each function `test_x_y` is the trial `x-y`. A file may have these too:

  TRIALS                a table of trials by name, for its one function with the parameter `name`
  add_options(parser)   adds its own options
  plan(options)         the names to run, in order; by default `options.trials`, or else all
"""
from argparse import ArgumentParser, Namespace, RawDescriptionHelpFormatter
from collections.abc import Sequence
from types import ModuleType


def name_of(function: str) -> str:
    return function.removeprefix("test_").replace("_", "-")


def names_in(module: ModuleType) -> list[str]:
    functions = [name_of(name) for name in vars(module) if name.startswith("test_")]
    return list(getattr(module, "TRIALS", functions))


def parse(module: ModuleType, words: Sequence[str]) -> Namespace:
    """The result's `trials` are those to run. A wrong command line ends the process."""
    known = names_in(module)
    parser = ArgumentParser(f"lab/harness/run {module.__name__}", description=module.__doc__,
                            formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("--list", action="store_true", help="print the names of the trials")
    if hasattr(module, "add_options"):
        module.add_options(parser)
    parser.add_argument("trials", nargs="*", type=name_of, help=f"of {' '.join(known)}")
    options = parser.parse_intermixed_args(words)
    if unknown := set(options.trials) - set(known):
        parser.error(f"there is no trial {min(unknown)}; there are {', '.join(known)}")
    try:
        options.trials = (module.plan(options) if hasattr(module, "plan")
                          else options.trials or known)
    except ValueError as error:
        parser.error(str(error))
    return options
