"""systole-relay.py SOCKET IMAGE COMMAND [ARGUMENT...]: has a running daemon run a command.

Ends with the command's status, or with DECLINED if the command needs a process of its own.
It imports built-in modules alone: `os` and `socket` would double its time.
"""
import _socket
import binascii
import posix
import sys

DECLINED = 199
DISCONNECTED = 102
BROKEN_PIPE = 141
WELCOME_SECONDS = 1
MAX_DOCUMENT_BYTES = 1 << 18
# A caller that has one of these needs a process that has it, too.
OWN_PROCESS = (b"CIB_", b"TZ", b"SYSTOLE_TOOL_OPTIONS")
PASSED_ON = (b"OCF_RESOURCE_INSTANCE", b"OCF_RESKEY_CRM_meta_on_node", b"SYSTOLE_CONFIG")


def read(daemon: _socket.socket, count: int) -> bytes:
    data = bytearray()
    while len(data) < count:
        more = daemon.recv(count - len(data))
        if not more:
            raise ConnectionError("the daemon has ended")
        data += more
    return bytes(data)


def ask(daemon: _socket.socket, message: bytes) -> bytes:
    """Sends a frame without compression and returns the text of the next one."""
    daemon.sendall((len(message) + 1).to_bytes(4, "big") + b"\0" + message)
    return read(daemon, int.from_bytes(read(daemon, 4), "big"))[1:]


def welcomed(daemon: _socket.socket, path: str) -> bool:
    """Whether a daemon answers that has exactly the caller's rights."""
    try:
        daemon.settimeout(WELCOME_SECONDS)
        daemon.connect(path)
        user = daemon.getsockopt(_socket.SOL_SOCKET, _socket.SO_PEERCRED, 12)[4:8]
        hello = b'<hello role="launcher" version-min="1" version-max="1" codecs="none"/>'
        return (int.from_bytes(user, sys.byteorder) == posix.geteuid()
                and ask(daemon, hello).startswith(b"<welcome"))
    except OSError:
        return False


def request(image: bytes, *arguments: bytes) -> bytes:
    def value(text: bytes) -> bytes:
        return binascii.b2a_base64(text, newline=False)

    variables = {b"SYSTOLE_CONFIG": b"/etc/systole/systole.xml", b"SYSTOLE_HOME": image}
    variables.update((name, posix.environ[name]) for name in PASSED_ON if posix.environ.get(name))
    parts = [b'<argument value="%s"/>' % value(argument) for argument in arguments]
    parts += [b'<variable name="%s" value="%s"/>' % (name, value(text))
              for name, text in variables.items()]
    return b'<request id="1"><command>%s</command></request>' % b"".join(parts)


def attribute(reply: bytes, name: bytes) -> bytes:
    return reply.partition(b' %s="' % name)[2].partition(b'"')[0]


def with_document(words: tuple[str, ...]) -> tuple[str, ...]:
    """Gives cibadmin the text of its file, if that is small, plain ASCII and can be read again."""
    for place, option in enumerate(words[:-1]):
        if words[1] == "cibadmin" and option in ("-x", "--xml-file") and words[place + 1] != "-":
            try:
                status = posix.stat(words[place + 1])
                if status.st_mode & 0o170000 == 0o100000 and status.st_size < MAX_DOCUMENT_BYTES:
                    with open(words[place + 1], "rb") as file:
                        text = file.read()
                    if text.isascii() and text.lstrip().startswith(b"<"):
                        return (*words[:place], "--xml-text", text.decode(), *words[place + 2:])
            except OSError:
                break  # the command's own process reports it
    return words


def main(path: str, *words: str) -> int:
    daemon = _socket.socket(_socket.AF_UNIX)
    if any(name.startswith(OWN_PROCESS) for name in posix.environ) or not welcomed(daemon, path):
        return DECLINED
    words = with_document(words)
    daemon.settimeout(None)  # the supervisor ends a daemon that hangs
    try:
        reply = ask(daemon, request(*(word.encode("utf-8", "surrogateescape") for word in words)))
    except OSError as failure:
        print(f"{words[1]}: no answer at {path}: {failure}; the command may have taken effect",
              file=sys.stderr)
        return DISCONNECTED
    if b"<ran " not in reply:
        return DECLINED
    for descriptor, name in ((1, b"out"), (2, b"err")):
        left = memoryview(binascii.a2b_base64(attribute(reply, name)))
        while left:
            left = left[posix.write(descriptor, left):]
    return int(attribute(reply, b"exit"))


if __name__ == "__main__":
    try:
        posix._exit(main(*sys.argv[1:]))
    except BrokenPipeError:
        posix._exit(BROKEN_PIPE)
