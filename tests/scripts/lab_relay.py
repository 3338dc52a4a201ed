"""The relay of commands, compiled with sanitizers, against a daemon that the test plays."""
import base64
import os
import random
import shutil
import socket
import subprocess
import tempfile
import unittest
import xml.etree.ElementTree as ET
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

COMPILE = "impl/dist/src/native/compile"
DISCONNECTED, BROKEN_PIPE, DECLINED = 102, 141, 199
MAX_DOCUMENT_BYTES, MAX_PIPED_BYTES = 1 << 18, 1 << 21
SECONDS = 60


def frame(text: bytes) -> bytes:
    return (len(text) + 1).to_bytes(4, "big") + b"\0" + text


def ran(status: int = 0, out: bytes = b"", err: bytes = b"") -> bytes:
    return frame(b'<reply id="1"><ran exit="%d" out="%s" err="%s"/></reply>'
                 % (status, base64.b64encode(out), base64.b64encode(err)))


def value(element: ET.Element) -> bytes:
    return base64.b64decode(element.attrib["value"], validate=True)


class RelayTest(unittest.TestCase):
    folder: Path

    @classmethod
    def setUpClass(cls) -> None:
        cls.folder = Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        subprocess.run([COMPILE, cls.folder / "relay", "-fsanitize=address,undefined",
                        "-fno-sanitize-recover=all"], check=True, timeout=SECONDS)
        launcher = cls.folder / "bin/crm_mon"
        launcher.parent.mkdir()
        launcher.write_text('#!/bin/sh\necho "own ${SYSTOLE_TOOL_OPTIONS+set} $*"; cat "$CIB_file"')
        launcher.chmod(0o755)

    def setUp(self) -> None:
        self.server = self.enterContext(socket.socket(socket.AF_UNIX))
        self.server.bind(str(self.folder / "socket"))
        self.addCleanup(os.unlink, self.folder / "socket")
        self.server.listen()
        self.server.settimeout(SECONDS)
        self.request: ET.Element | None = None

    def serve(self, reply: bytes, welcome: bytes) -> None:
        with self.server.accept()[0] as caller, caller.makefile("rb") as stream:
            caller.settimeout(SECONDS)
            hello = ET.fromstring(stream.read(int.from_bytes(stream.read(4), "big"))[1:])
            self.assertEqual("launcher", hello.get("role"))
            caller.sendall(welcome)
            if length := stream.read(4):
                self.request = ET.fromstring(stream.read(int.from_bytes(length, "big"))[1:])
                caller.sendall(reply)

    def start(self, *words: bytes | str | Path, out: int = subprocess.PIPE, piped: bytes = b"",
              variables: dict[str, str] | None = None) -> tuple[int, bytes, bytes]:
        command: list[bytes | str | Path] = [self.folder / "relay", self.folder / "socket"]
        done = subprocess.run(
            [*command, self.folder, *words], input=piped, stdout=out, stderr=subprocess.PIPE,
            env={"ASAN_OPTIONS": "detect_leaks=0", **(variables or {})}, timeout=SECONDS,
            restore_signals=False)
        return done.returncode, done.stdout, done.stderr

    def answered(self, reply: bytes, call: Callable[[], tuple[int, bytes, bytes]],
                 welcome: bytes = frame(b"<welcome/>")) -> tuple[int, bytes, bytes]:
        self.request = None
        with ThreadPoolExecutor(1) as pool:
            daemon = pool.submit(self.serve, reply, welcome)
            result = call()
            daemon.result()
        return result

    def sent(self, name: str) -> list[ET.Element]:
        assert self.request is not None
        return list(self.request.iter(name))

    def test_any_bytes_arrive_in_both_directions(self) -> None:
        draw = random.Random(1)
        for _ in range(100):
            words = [draw.randbytes(draw.randrange(70)).replace(b"\0", b"")
                     for _ in range(draw.randrange(1, 6))]
            result = (draw.randrange(128), draw.randbytes(draw.choice((0, 1, 2, 3, 300_000))),
                      draw.randbytes(draw.randrange(9)))
            self.assertEqual(result, self.answered(ran(*result), lambda: self.start(*words)))
            self.assertEqual(words, [value(word) for word in self.sent("argument")])

    def test_only_known_variables_with_a_value_are_passed_on(self) -> None:
        self.answered(ran(), lambda: self.start(
            "crm_node", variables={"OCF_RESOURCE_INSTANCE": "db:0", "SYSTOLE_CONFIG": "/a",
                                   "DRBD_RESOURCE": "", "OCF_RESKEY_password": "secret"}))
        self.assertEqual({"SYSTOLE_CONFIG": b"/a", "SYSTOLE_HOME": bytes(self.folder),
                          "OCF_RESOURCE_INSTANCE": b"db:0"},
                         {each.get("name"): value(each) for each in self.sent("variable")})

    def test_a_caller_with_its_own_settings_is_declined_without_a_connection(self) -> None:
        for name in ("CIB_file", "CIB_user", "TZ", "TZDIR", "SYSTOLE_TOOL_OPTIONS"):
            self.assertEqual((DECLINED, b"", b""), self.start("crm_mon", variables={name: "/"}))
        self.server.setblocking(False)
        self.assertRaises(BlockingIOError, self.server.accept)

    @unittest.skipUnless(os.geteuid() == 0, "another user needs root")
    def test_another_user_sends_nothing_to_the_daemon(self) -> None:
        self.folder.chmod(0o755)
        (self.folder / "socket").chmod(0o777)
        done = subprocess.run([self.folder / "relay", self.folder / "socket", "/", "crm_node"],
                              user="nobody", env={"ASAN_OPTIONS": "detect_leaks=0"},
                              timeout=SECONDS)
        with self.server.accept()[0] as caller:
            self.assertEqual((DECLINED, b""), (done.returncode, caller.recv(1)))

    def test_nothing_is_sent_without_a_welcome(self) -> None:
        for greeting in (b"", frame(b"<refused/>"), b"\0\0\0\0", b"\xff" * 4):
            self.assertEqual((DECLINED, b"", b""),
                             self.answered(ran(), lambda: self.start("crm_node"), greeting))
            self.assertIsNone(self.request)

    def test_a_request_without_a_whole_answer_is_not_repeated(self) -> None:
        for length in (0, 3, 4, 20):
            status, out, err = self.answered(ran(0, b"a")[:length], lambda: self.start("crm_node"))
            self.assertEqual((DISCONNECTED, b""), (status, out))
            self.assertIn(b"the daemon has ended; the command may have taken effect", err)

    def test_output_that_cannot_be_written_is_a_failure(self) -> None:
        closed, pipe = os.pipe()
        os.close(closed)
        with open(pipe, "wb"), open("/dev/full", "wb") as full:
            for out, status in ((pipe, BROKEN_PIPE), (full.fileno(), 1)):
                self.assertEqual(status, self.answered(
                    ran(0, b"a"), lambda: self.start("crm_node", out=out))[0])

    def test_unwanted_output_and_a_lost_message_keep_the_status(self) -> None:
        for redirection in (">&-", "2>&-", "2>/dev/full"):
            command = f'"$0"/relay "$0"/socket "$0" crm_node {redirection}'
            done = self.answered(ran(105, b"a", b"b"), lambda: (subprocess.run(
                ["sh", "-c", command, self.folder], env={"ASAN_OPTIONS": "detect_leaks=0"},
                capture_output=True, timeout=SECONDS).returncode, b"", b""))
            self.assertEqual(105, done[0], redirection)

    def test_only_a_small_plain_document_replaces_its_name(self) -> None:
        file = self.folder / "document"
        for text, is_sent in ((b" \n<a/>", True), (b"<a>\xc3\xa4</a>", False), (b"<\0a\0", False),
                              (b"BZh", False), (b"", False), (b"<" * MAX_DOCUMENT_BYTES, False),
                              (b"<" * (MAX_DOCUMENT_BYTES - 1), True)):
            file.write_bytes(text)
            self.answered(ran(), lambda: self.start("cibadmin", "-x", file, "-C"))
            self.assertEqual([b"--xml-text", text] if is_sent else [b"-x", bytes(file)],
                             [value(word) for word in self.sent("argument")][1:3])

    def test_a_piped_cib_reaches_the_daemon_or_else_a_new_process(self) -> None:
        for size in (0, 5, MAX_PIPED_BYTES - 1, MAX_PIPED_BYTES, 2 * MAX_PIPED_BYTES + 7):
            cib = random.Random(size).randbytes(size)
            self.assertEqual((0, b"own set -1\n" + cib, b""), self.answered(
                frame(b"<reply><declined/></reply>"),
                lambda: self.start("crm_mon", "-1", piped=cib,
                                   variables={"CIB_file": "/dev/stdin"})))
            if size < MAX_PIPED_BYTES:
                self.assertEqual([cib], [value(file) for file in self.sent("cib-file")])

    def test_a_build_without_a_compiler_has_no_relay(self) -> None:
        done = subprocess.run([COMPILE, self.folder / "none"], env={**os.environ, "CC": "no-cc"},
                              check=True, capture_output=True, timeout=SECONDS)
        self.assertIn(b"no C compiler", done.stderr)
        self.assertFalse((self.folder / "none").exists())
