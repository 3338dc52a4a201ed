"""Reads the times of Corosync's log, which are local and have no year."""
import re
from contextlib import suppress
from datetime import datetime

RING = re.compile(r"^(\w{3} [ \d]\d \d\d:\d\d:\d\d\.\d{3}) .*A new membership.*", re.M)


def moment(stamp: str, near: float) -> float:
    """Seconds since 1970, in the year that brings the stamp closest to `near`."""
    year, candidates = datetime.fromtimestamp(near).year, []
    for each in (year - 1, year, year + 1):
        with suppress(ValueError):  # that year has no 29 February
            candidates.append(datetime.strptime(f"{each} {stamp}", "%Y %b %d %H:%M:%S.%f"))
    return min((each.timestamp() for each in candidates), key=lambda at: abs(at - near))


def ring_times(log: str, near: float, having: str = "") -> list[float]:
    """When rings were formed. Only lines with the text `having` count."""
    return [moment(line[1], near) for line in RING.finditer(log) if having in line[0]]
