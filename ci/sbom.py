#!/usr/bin/env python3
"""Lists the libraries that an image ships, to compare them with a database of advisories.

    ci/sbom.py [--cyclonedx] [IMAGE]

Prints a line for each library: its package URL, its licence and its file. With --cyclonedx it
prints a software bill of materials in the format CycloneDX 1.6 (JSON), which scanners read. It asks
nobody: a library's Maven coordinates are found in its jar, or in the local Maven repository from
which the image was built.
"""

import argparse
import hashlib
import json
import os
import re
import sys
import zipfile
from dataclasses import dataclass
from pathlib import Path

TOP = Path(__file__).resolve().parent.parent
OURS = "io.systole"
# Unpacked in the image, since processes could not load it from the jar.
NATIVE = "lib/late/jni"


@dataclass(frozen=True)
class Library:
    """A file of the image with its Maven coordinates."""

    file: str
    group: str
    artifact: str
    version: str
    classifier: str
    sha256: str
    licence: str

    @property
    def purl(self) -> str:
        """The package URL, by which databases know it."""
        classifier = f"?classifier={self.classifier}" if self.classifier else ""
        return f"pkg:maven/{self.group}/{self.artifact}@{self.version}{classifier}"


def digest(file: Path) -> str:
    """The SHA-256 of a file in hexadecimal digits."""
    return hashlib.sha256(file.read_bytes()).hexdigest()


def repository() -> Path:
    """The local Maven repository."""
    return Path(os.environ.get("MAVEN_REPOSITORY", Path.home() / ".m2" / "repository"))


def places(repo: Path, names: set[str]) -> dict[str, list[Path]]:
    """Where files are in the repository, which keeps them as GROUP/ARTIFACT/VERSION/NAME."""
    found: dict[str, list[Path]] = {name: [] for name in names}
    for folder, _, files in os.walk(repo):
        for name in names.intersection(files):
            found[name].append(Path(folder, name))
    return found


def from_jar(jar: Path) -> tuple[str, str, str] | None:
    """Group, artifact and version as Maven wrote them into a jar.

    A jar that contains others has several, so its name decides.
    """
    with zipfile.ZipFile(jar) as archive:
        for entry in archive.namelist():
            if re.fullmatch(r"META-INF/maven/[^/]+/[^/]+/pom\.properties", entry):
                values = dict(re.findall(r"(?m)^(\w+)=(\S+)", archive.read(entry).decode()))
                if jar.name == f"{values['artifactId']}-{values['version']}.jar":
                    return values["groupId"], values["artifactId"], values["version"]
    return None


def from_repository(jar: Path, candidates: list[Path], repo: Path) -> tuple[str, str, str] | None:
    """Group, artifact and version by the place of the same file in the repository."""
    for candidate in candidates:
        if digest(candidate) == digest(jar):
            *group, artifact, version, _ = candidate.relative_to(repo).parts
            return ".".join(group), artifact, version
    return None


def licences(image: Path) -> dict[str, str]:
    """Licences by the names of jars, as the image's page of licences has them."""
    known: dict[str, str] = {}
    for line in (image / "licences" / "README.md").read_text().splitlines():
        cells = [cell.strip() for cell in line.split("|")]
        if len(cells) == 5:
            for name in re.findall(r"`([\w.-]+)`", cells[1]):
                licence = re.sub(r" \(\[text\]\([^)]*\)\)", "", cells[2])
                known[name] = licence.removesuffix(", below")
    return known


def libraries(image: Path) -> list[Library]:
    """All libraries of an image that are not its own modules."""
    jars = sorted((jar for jar in image.glob("lib/**/*.jar")
                   if not jar.name.startswith("systole-")), key=lambda jar: jar.name)
    if not jars:
        sys.exit(f"{image} is no image: it has no lib/*.jar; build one with ci/build")
    known = licences(image)
    repo = repository()
    unnamed = {jar: from_jar(jar) for jar in jars}
    found = places(repo, {jar.name for jar, named in unnamed.items() if named is None})
    result = []
    for jar, named in unnamed.items():
        named = named or from_repository(jar, found[jar.name], repo)
        if named is None:
            sys.exit(f"{jar} is not in {repo}; name another repository by MAVEN_REPOSITORY")
        group, artifact, version = named
        classifier = jar.stem.removeprefix(f"{artifact}-{version}").removeprefix("-")
        file = str(jar.relative_to(image))
        licence = known.get(artifact, "")
        result.append(
            Library(file, group, artifact, version, classifier, digest(jar), licence)
        )
        if artifact == "jffi" and (image / NATIVE).is_dir():
            result.append(Library(NATIVE, group, artifact, version, "native", "", licence))
    return result


def component(library: Library) -> dict[str, object]:
    """A library as CycloneDX has it."""
    entry: dict[str, object] = {
        "type": "library",
        "bom-ref": library.purl,
        "group": library.group,
        "name": library.artifact,
        "version": library.version,
        "purl": library.purl,
    }
    if library.sha256:
        entry["hashes"] = [{"alg": "SHA-256", "content": library.sha256}]
    if library.licence:
        entry["licenses"] = [{"license": {"name": library.licence}}]
    return entry


def cyclonedx(image: Path, found: list[Library]) -> dict[str, object]:
    """The bill of materials. It has no time and no random number: one image has one."""
    build = (image / "build-id").read_text().strip()
    return {
        "bomFormat": "CycloneDX",
        "specVersion": "1.6",
        "version": 1,
        "metadata": {
            "component": {
                "type": "application",
                "bom-ref": "systole",
                "group": OURS,
                "name": "systole",
                "version": build,
            }
        },
        "components": [component(library) for library in found],
        "dependencies": [{"ref": "systole", "dependsOn": [library.purl for library in found]}],
    }


def main() -> None:
    """Prints what was asked for."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").split("\n", maxsplit=1)[0])
    parser.add_argument("--cyclonedx", action="store_true", help="print a bill in JSON")
    default = TOP / "impl/dist/target/systole"
    parser.add_argument("image", nargs="?", type=Path, default=default)
    arguments = parser.parse_args()
    found = libraries(arguments.image)
    if arguments.cyclonedx:
        print(json.dumps(cyclonedx(arguments.image, found), indent=2))
    else:
        for library in found:
            print(f"{library.purl}  {library.licence}  {library.file}")


if __name__ == "__main__":
    main()
