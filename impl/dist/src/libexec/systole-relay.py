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
MAX_PIPED_BYTES = 1 << 21
FILE_TYPE, REGULAR, FIFO = 0o170000, 0o100000, 0o010000
# A caller that has one of these needs a process that has it, too.
OWN_PROCESS = (b"CIB_", b"TZ", b"SYSTOLE_TOOL_OPTIONS")
PASSED_ON = (b"OCF_RESOURCE_INSTANCE", b"OCF_RESKEY_CRM_meta_on_node",
             b"OCF_RESKEY_CRM_meta_preview", b"DRBD_RESOURCE", b"SYSTOLE_CONFIG")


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


def request(cib: "bytes | None", image: bytes, *arguments: bytes) -> bytes:
    def value(text: bytes) -> bytes:
        return binascii.b2a_base64(text, newline=False)

    variables = {b"SYSTOLE_CONFIG": b"/etc/systole/systole.xml", b"SYSTOLE_HOME": image}
    variables.update((name, posix.environ[name]) for name in PASSED_ON if posix.environ.get(name))
    parts = [b'<argument value="%s"/>' % value(argument) for argument in arguments]
    parts += [b'<variable name="%s" value="%s"/>' % (name, value(text))
              for name, text in variables.items()]
    parts += [] if cib is None else [b'<cib-file value="%s"/>' % value(cib)]
    return b'<request id="1"><command>%s</command></request>' % b"".join(parts)


def attribute(reply: bytes, name: bytes) -> bytes:
    return reply.partition(b' %s="' % name)[2].partition(b'"')[0]


def with_document(words: tuple[str, ...]) -> tuple[str, ...]:
    """Gives cibadmin the text of its file, if that is small, plain ASCII and can be read again."""
    for place, option in enumerate(words[:-1]):
        if words[1] == "cibadmin" and option in ("-x", "--xml-file") and words[place + 1] != "-":
            try:
                status = posix.stat(words[place + 1])
                if status.st_mode & FILE_TYPE == REGULAR and status.st_size < MAX_DOCUMENT_BYTES:
                    with open(words[place + 1], "rb") as file:
                        text = file.read()
                    if text.isascii() and text.lstrip().startswith(b"<"):
                        return (*words[:place], "--xml-text", text.decode(), *words[place + 2:])
            except OSError:
                break  # the command's own process reports it
    return words


def relay(daemon: _socket.socket, path: str, words: tuple[str, ...],
          cib: "bytes | None" = None) -> int:
    encoded = (word.encode("utf-8", "surrogateescape") for word in words)
    daemon.settimeout(None)  # the supervisor ends a daemon that hangs
    try:
        reply = ask(daemon, request(cib, *encoded))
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


def shows_piped_cib(command: str) -> bool:
    """Agents such as redis and galera call `CIB_file=<(cibadmin -Q) crm_mon` in each monitor."""
    try:
        mode = posix.stat(posix.environ.get(b"CIB_file", b"")).st_mode
    except OSError:
        return False
    return command == "crm_mon" and mode & FILE_TYPE == FIFO


def relay_piped(daemon: _socket.socket, path: str, words: tuple[str, ...]) -> int:
    """A pipe can be read only once. So a process of its own gets a new one, with the same bytes."""
    with open(posix.environ[b"CIB_file"], "rb") as pipe:
        cib = pipe.read(MAX_PIPED_BYTES)
        status = relay(daemon, path, words, cib) if len(cib) < MAX_PIPED_BYTES else DECLINED
        if status != DECLINED:
            return status
        daemon.close()
        out, into = posix.pipe()
        if posix.fork() == 0:
            posix.close(out)
            with open(into, "wb") as copy:
                while cib:
                    copy.write(cib)
                    cib = pipe.read(MAX_PIPED_BYTES)
            return 0
    posix.set_inheritable(out, True)
    variables = {b"SYSTOLE_TOOL_OPTIONS": b"", **posix.environ, b"CIB_file": b"/dev/fd/%d" % out}
    posix.execve(f"{words[0]}/bin/{words[1]}", words[1:], variables)


def main(path: str, *words: str) -> int:
    daemon = _socket.socket(_socket.AF_UNIX)
    own = [name for name in posix.environ if name.startswith(OWN_PROCESS)]
    piped = own == [b"CIB_file"] and shows_piped_cib(words[1])
    if (own and not piped) or not welcomed(daemon, path):
        return DECLINED
    return relay_piped(daemon, path, words) if piped else relay(daemon, path, with_document(words))


if __name__ == "__main__":
    try:
        posix._exit(main(*sys.argv[1:]))
    except BrokenPipeError:
        posix._exit(BROKEN_PIPE)
