"""Runs commands of this machine. A command that takes too long has the status 124."""
import ctypes
import os
import shlex
import signal
import subprocess
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import TypeVar

from harness.waiting import Failure

TOP = Path(__file__).resolve().parents[2]
# Seconds for each step. It only has to tell a slow machine from a cluster that is stuck.
LIMIT = 240
COMMAND_SECONDS = 300  # for an installation on a busy machine
CLEAN_UP_SECONDS = 90

Result = subprocess.CompletedProcess[str]
T = TypeVar("T")


def say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


def run(*command: str, timeout: float = 60) -> Result:
    """At the timeout only the command's own process is killed, and its children go on."""
    try:
        return subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, timeout=timeout)
    except subprocess.TimeoutExpired:
        return Result(command, 124, f"no result within {timeout:.0f} s")


def run_session(*command: str, timeout: float) -> Result:
    """Runs in the checkout. A timeout or an interruption ends all processes of the command."""
    process = subprocess.Popen(
        command, cwd=TOP, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT, text=True, errors="replace", start_new_session=True)
    try:
        output, _ = process.communicate(timeout=timeout)
    except BaseException as e:
        os.killpg(process.pid, signal.SIGTERM)
        output, _ = process.communicate(timeout=CLEAN_UP_SECONDS)
        if isinstance(e, subprocess.TimeoutExpired):
            return Result(command, 124, f"no end after {timeout} s, but until then:\n{output}")
        raise
    return Result(command, process.returncode, output)


def output_of(result: Result, what: str = "") -> str:
    """Fails unless the command has succeeded."""
    if result.returncode != 0:
        what = what or shlex.join(result.args)
        raise Failure(f"{what[:300]} ended with {result.returncode}:\n{result.stdout}")
    return result.stdout


def must(*command: str) -> str:
    return output_of(run(*command, timeout=LIMIT))


def call(*command: str, seconds: float = COMMAND_SECONDS) -> str:
    """As `must`, for builds and installations."""
    return output_of(run_session(*command, timeout=seconds))


def in_namespace(network: str, make: Callable[[], T]) -> T:
    """Makes sockets in a network namespace. They stay in that of the thread that has made them."""
    def inside() -> T:
        with open(f"/run/netns/{network}") as namespace:
            if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), 0):
                raise OSError(ctypes.get_errno(), "setns")
        return make()

    with ThreadPoolExecutor(1) as thread:
        return thread.submit(inside).result()
