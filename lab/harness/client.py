"""A client that sends numbered requests without end, and knows which were acknowledged."""
import itertools
import os
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from typing import Self

from harness.commands import LIMIT, say
from harness.waiting import wait_until

PAUSE = 0.05  # after each request


class Client:
    """Runs during a `with` block. `request` returns whether its number was acknowledged."""

    def __init__(self, request: Callable[[int], bool], pause: float = PAUSE,
                 limit: float = LIMIT) -> None:
        self.request, self.pause, self.limit = request, pause, limit
        self.answers: list[tuple[int, float]] = []
        self.over = threading.Event()
        self.thread = ThreadPoolExecutor(1)
        self.sending: Future[None] = Future()

    def __enter__(self) -> Self:
        self.sending = self.thread.submit(self.send)
        return self

    def __exit__(self, *_: object) -> None:
        self.over.set()
        self.thread.shutdown()
        self.sending.result()

    def send(self) -> None:
        for number in itertools.count(1):
            if self.request(number):
                self.answers.append((number, time.time()))
            if self.over.wait(self.pause):
                return

    def acknowledged(self) -> set[int]:
        return {number for number, _ in list(self.answers)}

    def await_answers(self, what: str, count: int = 10) -> None:
        """Waits for so many more answers. An error of the client ends the wait."""
        wanted = len(self.answers) + count
        wait_until(lambda: len(self.answers) >= wanted or self.sending.done(), self.limit, what)
        if self.sending.done():
            self.sending.result()

    def gaps(self, since: float) -> list[tuple[float, float]]:
        """The pairs of answers that follow each other and end after a moment."""
        times = [when for _, when in list(self.answers)]
        return [(last, this) for last, this in itertools.pairwise(times) if this > since]

    @contextmanager
    def outage(self, what: str) -> Iterator[None]:
        """Prints the longest time between two answers. The service must answer before and after."""
        self.await_answers(f"answers before: {what}")
        begun = time.time()
        yield
        self.await_answers(f"answers after: {what}")
        longest = max(this - last for last, this in self.gaps(begun))
        say(f"OUTAGE {what}: {longest:.1f} s, load average {os.getloadavg()[0]:.1f}")
