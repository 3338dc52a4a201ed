package io.systole.ipc;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The file of a listening socket. A lock file beside it shows whether its owner is alive, so that
 * the socket of a killed process is replaced, and the socket of a living process never is.
 */
final class SocketFile implements AutoCloseable {

  /** The kernel's {@code sun_path} has 108 bytes; the JDK leaves two of them free. */
  static final int MAX_PATH_BYTES = 106;

  private static final int BACKLOG = 4096;
  private static final String MODE = "rw-rw----";

  private final Path socket;
  private final LockFile.Held lock;
  private final ServerSocketChannel channel;

  private SocketFile(Path socket, LockFile.Held lock, ServerSocketChannel channel) {
    this.socket = socket;
    this.lock = lock;
    this.channel = channel;
  }

  static void checkPath(Path socket) throws IpcException {
    int bytes = socket.toString().getBytes(StandardCharsets.UTF_8).length;
    if (bytes > MAX_PATH_BYTES) {
      throw unusable(
          "the socket's path has "
              + bytes
              + " bytes, the most is "
              + MAX_PATH_BYTES
              + ": "
              + socket,
          "configure a run folder with a shorter path");
    }
  }

  /** Starts listening. Fails if a living process owns the socket, or it cannot be created. */
  static SocketFile listen(Path socket, Optional<String> group) throws IpcException {
    checkPath(socket);
    LockFile lockFile = lockFile(socket);
    try {
      removeOfStrangers(socket, lockFile);
      LockFile.Held lock = lockFile.take().orElseThrow(() -> taken(socket));
      try {
        removeStale(socket);
        return new SocketFile(socket, lock, bind(socket, group));
      } catch (IOException | IpcException e) {
        lock.close();
        throw e;
      }
    } catch (IOException e) {
      throw new IpcException(
          IpcException.Kind.UNUSABLE,
          new IpcError(
              "unusable-socket",
              "can't listen at " + socket + ": " + e,
              "see that the folder exists and that this user may write to it"),
          e);
    }
  }

  /** The id of the process that listens at {@code socket}, even a suspended one; or empty. */
  static OptionalLong owner(Path socket) {
    try {
      return isServed(socket) ? lockFile(socket).writer() : OptionalLong.empty();
    } catch (IOException e) {
      // The socket or its lock file has disappeared meanwhile.
      return OptionalLong.empty();
    }
  }

  /** Removes the socket and lock file of a killed process. A living process's files stay. */
  static void sweep(Path socket) throws IOException {
    LockFile lockFile = lockFile(socket);
    if (!Files.exists(socket) && !Files.exists(lockFile.file())) {
      return;
    }
    removeOfStrangers(socket, lockFile);
    Optional<LockFile.Held> lock = lockFile.take();
    if (lock.isPresent()) {
      Files.deleteIfExists(socket);
      lock.get().close();
    }
  }

  private static LockFile lockFile(Path socket) {
    return new LockFile(socket.resolveSibling(socket.getFileName() + ".lock"));
  }

  ServerSocketChannel channel() {
    return channel;
  }

  Path path() {
    return socket;
  }

  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(socket);
    lock.close();
  }

  /**
   * Removes a socket or lock file that another user could have created. Loose permissions make a
   * lock file suspect, but a genuine server of an older release also sets such permissions. So the
   * lock file stays as long as a server listens on the socket.
   */
  private static void removeOfStrangers(Path socket, LockFile lockFile) throws IOException {
    if (Files.exists(socket, LinkOption.NOFOLLOW_LINKS) && LockFile.isOfStranger(socket)) {
      LockFile.clear(socket);
    }
    if (lockFile.isOpenToOthers() && !isServed(socket)) {
      LockFile.clear(lockFile.file());
    }
  }

  private static boolean isServed(Path socket) throws IOException {
    return Files.exists(socket) && answers(socket);
  }

  private static void removeStale(Path socket) throws IOException, IpcException {
    if (!Files.exists(socket, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    var attributes =
        Files.readAttributes(socket, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    if (!attributes.isOther()) {
      throw unusable(
          "at the socket's place " + socket + " is something that is not a socket",
          "move it away or configure another run folder");
    }
    if (answers(socket)) {
      throw taken(socket);
    }
    Files.delete(socket);
  }

  private static boolean answers(Path socket) throws IOException {
    try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      return probe.connect(UnixDomainSocketAddress.of(socket));
    } catch (ConnectException e) {
      return false;
    }
  }

  private static ServerSocketChannel bind(Path socket, Optional<String> group) throws IOException {
    ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      channel.bind(UnixDomainSocketAddress.of(socket), BACKLOG);
      var view = Files.getFileAttributeView(socket, PosixFileAttributeView.class);
      view.setPermissions(PosixFilePermissions.fromString(MODE));
      if (group.isPresent()) {
        view.setGroup(
            socket
                .getFileSystem()
                .getUserPrincipalLookupService()
                .lookupPrincipalByGroupName(group.get()));
      }
      return channel;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private static IpcException taken(Path socket) {
    return unusable(
        "another process is alive and listens at " + socket,
        "stop it first (systoled runs once a node), or configure another run folder");
  }

  private static IpcException unusable(String reason, String remedy) {
    return new IpcException(
        IpcException.Kind.UNUSABLE, new IpcError("unusable-socket", reason, remedy));
  }
}
