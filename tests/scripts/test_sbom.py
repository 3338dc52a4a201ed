"""Tests what ci/sbom.py finds in an image, with small jars and a small Maven repository."""
import json
import os
import subprocess
import tempfile
import unittest
import zipfile
from pathlib import Path

SBOM = Path(__file__).resolve().parents[2] / "ci/sbom.py"
LICENCES = "| jar | licence | source |\n| `one`, `two` | MIT License | https://example.org |\n"


def jar(file: Path, entries: dict[str, str]) -> None:
    """Writes a jar with these files."""
    file.parent.mkdir(parents=True, exist_ok=True)
    with zipfile.ZipFile(file, "w") as archive:
        for name, text in entries.items():
            archive.writestr(zipfile.ZipInfo(name), text)


class SbomTest(unittest.TestCase):
    """An image with two libraries: one names itself, the other is known by the repository."""

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.image = Path(folder.name, "image")
        self.repository = Path(folder.name, "repository")
        properties = "groupId=org.example\nartifactId=one\nversion=1.0\n"
        jar(
            self.image / "lib/one-1.0.jar",
            {"META-INF/maven/org.example/one/pom.properties": properties},
        )
        jar(self.image / "lib/late/two-2.0-data.jar", {"a": "b"})
        jar(self.repository / "org/example/more/two/2.0/two-2.0-data.jar", {"a": "b"})
        jar(self.image / "lib/systole-xml-0.1.jar", {"ours": ""})
        (self.image / "licences").mkdir()
        (self.image / "licences/README.md").write_text(LICENCES)
        (self.image / "build-id").write_text("0.1-abc\n")

    def run_sbom(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        """Runs the script on the image."""
        return subprocess.run(
            [SBOM, *arguments, self.image],
            env={**os.environ, "MAVEN_REPOSITORY": str(self.repository)},
            capture_output=True,
            text=True,
            check=False,
        )

    def test_lists_package_urls(self) -> None:
        """A line for each library, and none for modules of our own."""
        self.assertEqual(
            self.run_sbom().stdout.splitlines(),
            [
                "pkg:maven/org.example/one@1.0  MIT License  lib/one-1.0.jar",
                "pkg:maven/org.example.more/two@2.0?classifier=data  MIT License"
                "  lib/late/two-2.0-data.jar",
            ],
        )

    def test_lists_the_runtime(self) -> None:
        """Scanners find advisories by the CPE, and a folder that is no runtime is refused."""
        self.assertIn("is no Java runtime", self.run_sbom("--runtime", str(self.image)).stderr)
        (self.image / "release").write_text(
            'JAVA_VERSION="25.0.3"\nIMPLEMENTOR="Some One"\nJAVA_RUNTIME_VERSION="25.0.3+9"\n')
        bill = json.loads(self.run_sbom("--cyclonedx", "--runtime", str(self.image)).stdout)
        runtime = bill["components"][-1]
        self.assertEqual(runtime["purl"], "pkg:generic/openjdk@25.0.3%2B9")
        self.assertEqual(runtime["cpe"], "cpe:2.3:a:oracle:openjdk:25.0.3:*:*:*:*:*:*:*")
        self.assertIn(runtime["purl"], bill["dependencies"][0]["dependsOn"])

    def test_writes_a_bill_of_materials(self) -> None:
        """CycloneDX needs these members."""
        bill = json.loads(self.run_sbom("--cyclonedx").stdout)
        self.assertEqual((bill["bomFormat"], bill["specVersion"]), ("CycloneDX", "1.6"))
        self.assertEqual(bill["metadata"]["component"]["version"], "0.1-abc")
        self.assertEqual([c["name"] for c in bill["components"]], ["one", "two"])
        self.assertEqual(len(bill["components"][0]["hashes"][0]["content"]), 64)

    def test_names_a_library_that_it_does_not_know(self) -> None:
        """Rather that than a list that lacks one."""
        jar(self.image / "lib/three-3.jar", {"c": "d"})
        result = self.run_sbom()
        self.assertNotEqual(result.returncode, 0)
        self.assertIn("three-3.jar", result.stderr)


if __name__ == "__main__":
    unittest.main()
