"""Compares the HTTP API with the OpenAPI document of a release."""
import http.client
import json
from collections.abc import Iterator
from contextlib import closing
from typing import Any

PROSE = {"summary", "description"}


def get(port: int, path: str, token: str) -> tuple[int, Any]:
    """The status and the body of an answer. The status is 0 while nothing listens."""
    try:
        with closing(http.client.HTTPConnection("127.0.0.1", port, timeout=300)) as console:
            console.request("GET", f"/api/v1{path}", headers={"Authorization": f"Bearer {token}"})
            answer = console.getresponse()
            return answer.status, json.load(answer)
    except ConnectionRefusedError:
        return 0, None


def breaks(old: Any, new: Any, place: str = "") -> Iterator[str]:
    """The parts of a document that a newer one lacks, and the fields that it newly requires."""
    if isinstance(old, dict) and isinstance(new, dict):
        for name in sorted(old.keys() - PROSE):
            yield from breaks(old[name], new.get(name), f"{place} {name}")
    elif isinstance(old, list) and isinstance(new, list):
        if "requestBody" in place and place.endswith(" required"):
            yield from (f"{place} also has {name}" for name in new if name not in old)
        else:
            yield from (f"{place} lacks {item}" for item in old
                        if all(any(breaks(item, other)) for other in new))
    elif old != new:
        yield f"{place} is {new}"
