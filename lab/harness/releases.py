"""The packages of releases. `python3 -m harness.releases [COMMIT]` prints the path of one."""
import sys
import tempfile
from pathlib import Path

from harness.commands import call, say
from harness.software import INSTALLATION_SECONDS, cached

RELEASE = "58dfd4b1"  # the last one
BUILD = ('git archive $0 | tar -xC "$1"; unset SYSTOLE_IMAGE;'
         'echo -Pquick >>"$1/.mvn/maven.config"; "$1/ci/package";'
         'find "$1/target" -name "systole-pacemaker_*.deb" -exec mv {} "${2%/*}" ";";'
         'mv "$1"/target/systole_*.deb "$2"')


def released(commit: str = RELEASE) -> list[Path]:
    """The package, built from the history once and without its checks. Empty without a history."""
    def build(package: Path) -> None:
        with tempfile.TemporaryDirectory() as work:
            call("sh", "-ec", BUILD, commit, work, str(package), seconds=INSTALLATION_SECONDS)

    if not call("sh", "-c", 'git rev-parse -q --verify "$0" 2>/dev/null || true', commit):
        say(f"\nSKIPPED: no update from the release: this copy has no commit {commit}\n")
        return []
    return [cached(f"release-{commit}/old.deb", build)]


if __name__ == "__main__":
    packages = released(*sys.argv[1:2])
    print(*packages)
    sys.exit(0 if packages else 77)
