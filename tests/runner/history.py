"""Reads the seed and the changed files from git, in the working folder."""
import subprocess

RECENT_COMMITS = 10
SEEDS = 1_000_000
SECONDS_PER_DAY = 86_400


def git(*words: str) -> str | None:
    """None where there is no git, no repository, or no such commit."""
    try:
        return subprocess.check_output(["git", "-c", "core.quotePath=false", *words], text=True,
                                       stderr=subprocess.DEVNULL).strip()
    except (OSError, subprocess.CalledProcessError):
        return None


def tree_seed() -> int:
    """Depends on the committed files, and not on the commit's message or time."""
    return int(git("rev-parse", "HEAD^{tree}") or "0", 16) % SEEDS


def turn() -> int:
    """The day of the last commit. So a correction meets the trial that has found its fault."""
    return int(git("log", "-1", "--format=%ct") or "0") // SECONDS_PER_DAY


def changed_files() -> set[str] | None:
    """Changes since this branch left main, or else in the last commits. None without a history."""
    base = git("merge-base", "HEAD", "main") or git("merge-base", "HEAD", "origin/main")
    if base is None or base == git("rev-parse", "HEAD"):
        base = f"HEAD~{RECENT_COMMITS}"
    changed = git("diff", "--no-renames", "--name-only", base, "--")
    if changed is None:
        return None
    new = git("ls-files", "--others", "--exclude-standard") or ""
    return {*changed.splitlines(), *new.splitlines()}
