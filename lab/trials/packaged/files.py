"""Compares the files of Pacemaker's packages with those that a node has in their place."""
from collections.abc import Iterable
from fnmatch import fnmatchcase
from pathlib import Path

from harness.commands import say
from harness.debian import Node
from harness.waiting import Failure

HERE = Path(__file__).parent


def lines_of(name: str) -> list[str]:
    lines = (HERE / name).read_text(encoding="utf-8").splitlines()
    return [line for line in lines if line and not line.startswith("#")]


def excused() -> list[str]:
    """The patterns of missing-files.txt. Each of their lines is followed by its reason."""
    lines = lines_of("missing-files.txt")
    if [line.startswith(" ") for line in lines] != [False, True] * (len(lines) // 2):
        raise Failure("missing-files.txt has a line of patterns without one line of reason")
    return " ".join(lines[::2]).split()


def rpm_files() -> dict[str, list[str]]:
    """The paths of each of Pacemaker's RPMs."""
    files: dict[str, list[str]] = {}
    for package, path in map(str.split, lines_of("rpm-files.txt")):
        head, _, rest = path.partition("{")
        names, _, tail = rest.partition("}")
        files.setdefault(package, []).extend(head + name + tail for name in names.split(","))
    return files


def expect_files(node: Node, paths: Iterable[str]) -> None:
    """Fails if the node lacks one of them without a reason. A link to nothing is missing too."""
    wanted, patterns = sorted(paths), excused()
    (node.tree / "root/wanted").write_text("\n".join(wanted) + "\n")
    missing = node.run('while read -r path; do [ -e "$path" ] || echo "$path"; done <wanted')
    unexplained = [path for path in missing.split()
                   if not any(fnmatchcase(path, pattern) for pattern in patterns)]
    if unexplained or not wanted:
        raise Failure(f"missing-files.txt has no reason for: {' '.join(unexplained)}")
    say(f"of {len(wanted)} files of Pacemaker, {len(missing.split())} are missing for a reason")
