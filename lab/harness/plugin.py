"""Lets pytest choose trials, give them their machines, and keep the logs of a failure."""
import shlex
import shutil
from argparse import Namespace
from collections.abc import Generator, Iterator
from contextlib import AbstractContextManager
from pathlib import Path
from types import ModuleType
from typing import Any, TypeVar

import pytest

from harness.backend import Backend
from harness.commands import TOP
from harness.debian import enter_own_mounts
from harness.machines import memory_disk
from harness.selection import name_of, parse
from harness.waiting import Failure

SKIP_STATUS = 77
LOGS = TOP / "target/trials"
AFTER_FAILURE = "an earlier step has failed"
BROKEN = pytest.StashKey[list[object]]()  # the series of steps that have failed
OUTCOMES = pytest.StashKey[set[str]]()

T = TypeVar("T")


def use(request: pytest.FixtureRequest, resource: AbstractContextManager[T]) -> T:
    """As `with` in a fixture. If the fixture fails, the resource stays until its logs are kept."""
    value = resource.__enter__()
    request.addfinalizer(lambda: resource.__exit__(None, None, None))
    return value


def options_of(module: ModuleType, config: pytest.Config) -> Namespace:
    return parse(module, shlex.split(config.getoption("trial_options")))


@pytest.fixture(scope="module")
def options(request: pytest.FixtureRequest) -> Namespace:
    return options_of(request.module, request.config)


@pytest.fixture(scope="session")
def disk() -> Iterator[Path]:
    """A folder for the disks of machines. Skips the trial where those cannot run."""
    if obstacle := enter_own_mounts():
        pytest.skip(obstacle)
    with memory_disk() as folder:
        yield folder


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--trial-options", default="", help="the command line of the file of trials")


def pytest_configure(config: pytest.Config) -> None:
    config.stash[BROKEN] = list[object]()
    config.stash[OUTCOMES] = set[str]()


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    if "name" in metafunc.fixturenames:
        metafunc.parametrize("name", options_of(metafunc.module, metafunc.config).trials)


# It runs first, so that pytest then groups the trials that share a fixture.
@pytest.hookimpl(tryfirst=True)  # type: ignore[misc]
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Function]) -> None:
    chosen = []
    for module in dict.fromkeys(item.module for item in items):
        own = [item for item in items if item.module is module]
        chosen += own if hasattr(module, "TRIALS") else [
            item for name in dict.fromkeys(options_of(module, config).trials)
            for item in own if name_of(item.originalname) == name]
    config.hook.pytest_deselected(items=[item for item in items if item not in chosen])
    items[:] = chosen


def series(item: pytest.Function) -> object:
    """The same for trials that share their nodes."""
    parameters = item.callspec.params if hasattr(item, "callspec") else {}
    return item.module, {key: value for key, value in parameters.items() if key != "name"}


def pytest_runtest_setup(item: pytest.Function) -> None:
    if item.get_closest_marker("steps") and series(item) in item.config.stash[BROKEN]:
        pytest.skip(AFTER_FAILURE)


@pytest.hookimpl(hookwrapper=True)  # type: ignore[misc]
def pytest_runtest_makereport(item: pytest.Function,
                              call: pytest.CallInfo[None]) -> Generator[None, Any, None]:
    """Prints the lines that ci/test looks for."""
    report = (yield).get_result()
    name = (item.callspec.id if "name" in item.fixturenames
            else name_of(item.name).replace("[", "-").rstrip("]"))
    error = call.excinfo and call.excinfo.value
    if error or call.when == "call":
        item.config.stash[OUTCOMES].add(report.outcome)
    if report.skipped and str(error) != AFTER_FAILURE:
        print(f"\nSKIPPED: {error}", flush=True)
    if report.failed:
        print(f"\nFAILED {name}: {error}", flush=True)
        item.config.stash[BROKEN].append(series(item))
        keep_logs(LOGS / name_of(item.path.stem) / name)


def keep_logs(folder: Path) -> None:
    for backend in Backend.in_use[-1:]:
        shutil.rmtree(folder, ignore_errors=True)
        try:
            backend.keep_logs(folder)
        except (OSError, Failure) as error:  # the nodes still run, and may be broken
            print(f"some logs are missing: {error}")
        print(f"the logs are in {folder}", flush=True)


def pytest_sessionfinish(session: pytest.Session) -> None:
    if session.exitstatus == 0 and session.config.stash[OUTCOMES] == {"skipped"}:
        session.exitstatus = SKIP_STATUS
