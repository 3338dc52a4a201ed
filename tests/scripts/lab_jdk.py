"""Tests how the scripts download a JDK, with curl and a small archive from a server on loopback."""
import hashlib
import http.server
import io
import os
import pty
import shutil
import signal
import subprocess
import tarfile
import tempfile
import threading
import unittest
from pathlib import Path

CI = Path(__file__).resolve().parents[2] / "ci"

# A script like ci/build on a machine without a JDK, on which no package can be installed.
SCRIPT = """
. "$TREE/ci/lib.sh"
installed_jdk() { return 1; }
install_package() { return 1; }
need_jdk
javac -version
echo "home $JAVA_HOME arguments $*"
"""


def archive(text: str) -> bytes:
    """A JDK whose compiler knows only its version."""
    program = f"#!/bin/sh\necho {text}\n".encode()
    file = tarfile.TarInfo("jdk-25.0.5+8/bin/javac")
    file.size, file.mode = len(program), 0o755
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w:gz") as tar:
        tar.addfile(file, io.BytesIO(program))
    return out.getvalue()


class Server(http.server.ThreadingHTTPServer):
    """Sends `body`. With `half` it sends one half; with `hold` it then waits for `released`."""

    def __init__(self, body: bytes) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.body = body
        self.half = self.hold = False
        self.paths: list[str] = []
        self.sent = threading.Event()
        self.released = threading.Event()


class Handler(http.server.BaseHTTPRequestHandler):
    server: Server

    def do_GET(self) -> None:
        server = self.server
        server.paths.append(self.path)
        self.send_response(200)
        self.send_header("Content-Length", str(len(server.body)))
        self.end_headers()
        self.wfile.write(server.body[:len(server.body) // 2 if server.half else None])
        self.wfile.flush()
        server.sent.set()
        if server.hold:
            server.released.wait()

    def log_message(self, format: str, *args: object) -> None:
        """Requests are checked by the tests and not logged."""


class JdkTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        body = archive("javac 25.0.5")
        self.server = Server(body)
        self.addCleanup(self.server.server_close)
        thread = threading.Thread(target=self.server.serve_forever, args=[0.01])
        thread.start()
        self.addCleanup(thread.join)
        self.addCleanup(self.server.shutdown)
        self.addCleanup(self.server.released.set)
        (self.folder / "ci").mkdir()
        for name in ("lib.sh", "jdk.sh", "modules.sh"):
            shutil.copy(CI / name, self.folder / "ci")
        digest = hashlib.sha256(body).hexdigest()
        name = "jdk-25.0.5%2B8/OpenJDK25U-jdk_{}_linux_hotspot_25.0.5_8.tar.gz"
        (self.folder / "ci/jdk.sha256").write_text("".join(
            f"{digest}  {name.format(architecture)}\n" for architecture in ("x64", "aarch64")))
        self.environment = {
            "PATH": os.environ["PATH"], "HOME": str(self.folder), "TREE": str(self.folder),
            "SYSTOLE_JDK_URL": f"http://127.0.0.1:{self.server.server_port}",
            "no_proxy": "127.0.0.1"}

    def start(self, *arguments: str, terminal: int = subprocess.DEVNULL) -> subprocess.Popen[str]:
        return subprocess.Popen(
            ["bash", "-euo", "pipefail", "-c", SCRIPT, "script", *arguments], env=self.environment,
            stdin=terminal, stdout=subprocess.PIPE, start_new_session=True, text=True,
            stderr=subprocess.PIPE if terminal == subprocess.DEVNULL else terminal)

    def run_script(self, *arguments: str) -> tuple[int, str, str]:
        process = self.start(*arguments)
        out, errors = process.communicate(timeout=60)
        return process.returncode, out, errors

    def cached(self) -> list[str]:
        return [path.name for path in (self.folder / ".cache/systole").glob("*")]

    def assert_nothing_is_left(self) -> None:
        self.assertEqual([], self.cached())

    def test_the_second_start_uses_the_cache(self) -> None:
        status, out, errors = self.run_script("one", "--yes", "two words")
        self.assertEqual(0, status, errors)
        home = self.folder / ".cache/systole" / f"jdk-25.0.5_8-{os.uname().machine}"
        self.assertEqual(f"javac 25.0.5\nhome {home} arguments one two words\n", out)
        self.assertEqual([home.name], self.cached())
        self.assertEqual((0, out.replace(" one two words", " "), ""), self.run_script())
        self.assertEqual(1, len(self.server.paths))
        self.assertTrue(self.server.paths[0].startswith("/jdk-25.0.5%2B8/OpenJDK25U-jdk_"))

    def test_a_wrong_checksum_is_refused_before_anything_is_unpacked(self) -> None:
        self.server.body = archive("javac 25.0.6")
        status, _, errors = self.run_script("--yes")
        self.assertEqual(1, status)
        self.assertIn("does not have the SHA-256 that ci/jdk.sha256 names", errors)
        self.assert_nothing_is_left()

    def test_a_truncated_download_leaves_nothing(self) -> None:
        self.server.half = True
        status, _, errors = self.run_script("--yes")
        self.assertEqual(1, status)
        self.assertIn("failed. SYSTOLE_JDK_URL can name a mirror", errors)
        self.assert_nothing_is_left()

    def test_an_interrupted_download_leaves_nothing(self) -> None:
        self.server.half = self.server.hold = True
        process = self.start("--yes")
        self.assertTrue(self.server.sent.wait(60))
        os.killpg(process.pid, signal.SIGTERM)
        process.communicate(timeout=60)
        self.assertNotEqual(0, process.returncode)
        self.assert_nothing_is_left()

    def test_without_a_terminal_nothing_is_downloaded_unasked(self) -> None:
        status, _, errors = self.run_script()
        self.assertEqual(1, status)
        self.assertIn("Start the script again with --yes, or with SYSTOLE_YES=1", errors)
        self.assertIn("Systole needs a JDK 25: install one", errors)
        self.assertEqual([], self.server.paths)

    def test_a_terminal_is_asked(self) -> None:
        for answer, status, requests in (("n", 1, 0), ("", 1, 0), ("y", 0, 1)):
            with self.subTest(answer=answer):
                ours, theirs = pty.openpty()
                process = self.start(terminal=theirs)
                os.close(theirs)
                os.write(ours, f"{answer}\n".encode())
                process.communicate(timeout=60)
                os.close(ours)
                self.assertEqual((status, requests), (process.returncode, len(self.server.paths)))


if __name__ == "__main__":
    unittest.main()
