package io.systole.ipc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SocketFileTest {

  /** Locks a file as somebody can who may only read it. */
  private static final String READ_LOCK =
      """
      import fcntl, sys
      file = open(sys.argv[1])
      try:
          fcntl.lockf(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
          print("locked", flush=True)
      except OSError:
          print("taken", flush=True)
      sys.stdin.read()
      """;

  @TempDir private Path folder;

  @Test
  void thePlaceIsMadeAndLeftClean() throws Exception {
    Path socket = folder.resolve("cib.sock");
    try (SocketFile file = SocketFile.listen(socket, Optional.empty())) {
      assertEquals(socket, file.path());
      assertEquals(
          "rw-rw----", PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)));
      assertEquals(
          "rw-------",
          PosixFilePermissions.toString(
              Files.getPosixFilePermissions(folder.resolve("cib.sock.lock"))));
    }
    try (Stream<Path> left = Files.list(folder)) {
      assertEquals(0, left.count());
    }
  }

  @Test
  void whatAKilledProcessLeftIsReplaced() throws Exception {
    Path socket = folder.resolve("cib.sock");
    leaveBehind(socket);
    Files.writeString(folder.resolve("cib.sock.lock"), "an old lock");
    try (EchoServer server = new EchoServer(ServerOptions.of(socket, "cib", "b"))) {
      assertTrue(server.serves());
    }
  }

  @Test
  void whatAKilledProcessLeftIsSwept() throws Exception {
    Path socket = folder.resolve("cib.sock");
    leaveBehind(socket);
    Files.writeString(folder.resolve("cib.sock.lock"), "an old lock");
    assertEquals(OptionalLong.empty(), IpcServer.owner(socket));
    IpcServer.sweep(socket);
    try (Stream<Path> left = Files.list(folder)) {
      assertEquals(0, left.count());
    }
  }

  @Test
  void aLivingServerHasAnOwnerAndIsNotSwept() throws Exception {
    Path socket = folder.resolve("cib.sock");
    assertEquals(OptionalLong.empty(), IpcServer.owner(socket));
    try (EchoServer server = new EchoServer(ServerOptions.of(socket, "cib", "b"))) {
      assertEquals(OptionalLong.of(ProcessHandle.current().pid()), IpcServer.owner(socket));
      IpcServer.sweep(socket);
      assertTrue(server.serves());
    }
  }

  @Test
  void aLivingServerIsNotReplaced() throws Exception {
    ServerOptions options = ServerOptions.of(folder.resolve("cib.sock"), "cib", "b");
    try (EchoServer first = new EchoServer(options)) {
      IpcException refused = assertThrows(IpcException.class, () -> new EchoServer(options));
      assertEquals(IpcException.Kind.UNUSABLE, refused.kind());
      assertTrue(refused.error().toString().contains("is alive"));
      assertTrue(first.serves());
    }
  }

  @Test
  void aStrangerThatListensIsNotReplaced() throws Exception {
    Path socket = folder.resolve("cib.sock");
    try (var stranger = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      stranger.bind(UnixDomainSocketAddress.of(socket));
      assertRefused(socket, "is alive");
    }
    assertFalse(Files.exists(folder.resolve("cib.sock.lock")));
  }

  /** An earlier version left a lock file that everybody could read, which is enough for a lock. */
  @Test
  void aLockOfAStrangerStopsNobody() throws Exception {
    Path socket = folder.resolve("cib.sock");
    leaveBehind(socket);
    Path lockFile = Files.writeString(folder.resolve("cib.sock.lock"), "1 2");
    Files.setPosixFilePermissions(lockFile, PosixFilePermissions.fromString("rw-r--r--"));
    Process stranger = lockInAnotherProcess(lockFile);
    try (BufferedReader said = stranger.inputReader()) {
      assertEquals("locked", said.readLine());
      try (EchoServer server = new EchoServer(ServerOptions.of(socket, "cib", "b"))) {
        assertTrue(server.serves());
      }
    } finally {
      stranger.destroyForcibly().waitFor();
    }
  }

  /** The kernel gives a lock back when the process closes the file by any channel. */
  @Test
  void aLivingServerKeepsItsLock() throws Exception {
    Path socket = folder.resolve("cib.sock");
    try (EchoServer server = new EchoServer(ServerOptions.of(socket, "cib", "b"))) {
      assertTrue(server.serves());
      Process other = lockInAnotherProcess(folder.resolve("cib.sock.lock"));
      try (BufferedReader said = other.inputReader()) {
        assertEquals("taken", said.readLine());
      } finally {
        other.destroyForcibly().waitFor();
      }
    }
  }

  @Test
  @Tag("lab")
  void whatAStrangerMadeIsReplaced() throws Exception {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can be two users");
    Path socket = folder.resolve("cib.sock");
    Path lockFolder = Files.createDirectory(folder.resolve("cib.sock.lock"));
    for (Path made : List.of(Files.writeString(socket, ""), lockFolder)) {
      Files.setAttribute(made, "unix:uid", 65534);
    }
    Files.createFile(lockFolder.resolve("full"));
    try (EchoServer server = new EchoServer(ServerOptions.of(socket, "cib", "b"))) {
      assertTrue(server.serves());
    }
  }

  @Test
  void aLinkInTheLocksPlaceIsNotFollowed() throws Exception {
    Path precious = Files.writeString(folder.resolve("precious"), "precious");
    Files.createSymbolicLink(folder.resolve("cib.sock.lock"), precious);
    try (EchoServer server =
        new EchoServer(ServerOptions.of(folder.resolve("cib.sock"), "cib", "b"))) {
      assertTrue(server.serves());
    }
    assertEquals("precious", Files.readString(precious));
  }

  /** Otherwise the supervisor would take any process for one of its daemons. */
  @Test
  void aProcessIdThatOthersCouldWriteIsNotBelieved() throws Exception {
    Path socket = folder.resolve("cib.sock");
    try (EchoServer server = new EchoServer(ServerOptions.of(socket, "cib", "b"))) {
      assertTrue(server.serves());
      Files.setPosixFilePermissions(
          folder.resolve("cib.sock.lock"), PosixFilePermissions.fromString("rw-rw-rw-"));
      assertEquals(OptionalLong.empty(), IpcServer.owner(socket));
    }
  }

  @Test
  void whatIsNoSocketIsLeftAlone() throws Exception {
    Path socket = folder.resolve("cib.sock");
    Files.writeString(socket, "precious");
    assertRefused(socket, "not a socket");
    assertEquals("precious", Files.readString(socket));
  }

  @Test
  void aLongPathIsNamedWithItsLength() {
    Path longest = folder.resolve("x".repeat(SocketFile.MAX_PATH_BYTES));
    assertRefused(longest, "the most is 106");
  }

  @Test
  void aPathOfTheLongestLengthWorks() throws Exception {
    int rest = SocketFile.MAX_PATH_BYTES - folder.toString().length() - 1;
    try (EchoServer server =
        new EchoServer(ServerOptions.of(folder.resolve("x".repeat(rest)), "cib", "b"))) {
      assertTrue(server.serves());
    }
  }

  @Test
  void aFolderThatIsNotThereIsNamed() {
    assertRefused(folder.resolve("no").resolve("cib.sock"), "the folder exists");
  }

  private static Process lockInAnotherProcess(Path file) throws IOException {
    return new ProcessBuilder("python3", "-c", READ_LOCK, file.toString())
        .redirectErrorStream(true)
        .start();
  }

  private static void assertRefused(Path socket, String words) {
    IpcException refused =
        assertThrows(IpcException.class, () -> SocketFile.listen(socket, Optional.empty()));
    assertTrue(String.valueOf(refused.getMessage()).contains(words), refused::getMessage);
  }

  /** Closing a listening channel leaves its file, as a killed process does. */
  private static void leaveBehind(Path socket) throws IOException {
    try (var dead = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      dead.bind(UnixDomainSocketAddress.of(socket));
    }
    assertTrue(Files.exists(socket));
  }
}
