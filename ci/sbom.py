#!/usr/bin/env python3
"""Lists the libraries that an image ships, to compare them with a database of advisories.

    ci/sbom.py [--cyclonedx] [--runtime FOLDER] [IMAGE]

Prints a line for each library: its package URL, its licence and its file. With --cyclonedx it
prints a software bill of materials in the format CycloneDX 1.6 (JSON), which scanners read. It asks
nobody: a library's Maven coordinates are found in its jar, or in the local Maven repository from
which the image was built. With --runtime it lists that Java runtime too.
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
from urllib.parse import quote

TOP = Path(__file__).resolve().parent.parent
OURS = "io.systole"
# Unpacked in the image, since processes could not load it from the jar.
NATIVE = "lib/late/jni"
RUNTIME_LICENCE = "GPL-2.0-only WITH Classpath-exception-2.0"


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


def runtime_component(home: Path) -> dict[str, object]:
    """A Java runtime as CycloneDX has it. Databases of advisories know OpenJDK by its CPE."""
    try:
        release = dict(re.findall(r'(?m)^(\w+)="(.*)"$', (home / "release").read_text()))
        version, build = release["JAVA_VERSION"], release["JAVA_RUNTIME_VERSION"]
        supplier = release["IMPLEMENTOR"]
    except (OSError, KeyError) as e:
        sys.exit(f"{home} is no Java runtime: its file 'release' is missing or incomplete: {e}")
    purl = f"pkg:generic/openjdk@{quote(build)}"
    return {
        "type": "platform",
        "bom-ref": purl,
        "supplier": {"name": supplier},
        "name": "openjdk",
        "version": build,
        "purl": purl,
        "cpe": f"cpe:2.3:a:oracle:openjdk:{version}:*:*:*:*:*:*:*",
        "licenses": [{"expression": RUNTIME_LICENCE}],
    }


def cyclonedx(image: Path, components: list[dict[str, object]]) -> dict[str, object]:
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
        "components": components,
        "dependencies": [{"ref": "systole", "dependsOn": [one["purl"] for one in components]}],
    }


def main() -> None:
    """Prints what was asked for."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").split("\n", maxsplit=1)[0])
    parser.add_argument("--cyclonedx", action="store_true", help="print a bill in JSON")
    parser.add_argument("--runtime", type=Path, help="the Java runtime that comes with the image")
    default = TOP / "impl/dist/target/systole"
    parser.add_argument("image", nargs="?", type=Path, default=default)
    arguments = parser.parse_args()
    found = libraries(arguments.image)
    runtimes = [runtime_component(arguments.runtime)] if arguments.runtime else []
    if arguments.cyclonedx:
        components = [*map(component, found), *runtimes]
        print(json.dumps(cyclonedx(arguments.image, components), indent=2))
    else:
        for runtime in runtimes:
            print(f"{runtime['purl']}  {RUNTIME_LICENCE}  runtime")
        for library in found:
            print(f"{library.purl}  {library.licence}  {library.file}")


if __name__ == "__main__":
    main()
