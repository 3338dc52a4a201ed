package io.systole.daemons.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.node.access.LoginThrottle;
import io.systole.node.access.RemoteAccounts;
import io.systole.posix.PrivateFiles;
import io.systole.remote.PacemakerFrames;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A peer that guesses passwords or stays silent does not lock out others. */
@Timeout(Timeouts.HANG_SECONDS)
@Tag("slow")
final class RemoteLoginTest {

  private static final Duration LIMIT = Duration.ofSeconds(3);

  @TempDir private Path folder;
  private final Logger log = Logger.getAnonymousLogger();
  private final List<String> logged = new CopyOnWriteArrayList<>();
  private final List<Socket> open = new ArrayList<>();
  private RemoteListener listener;
  private RemoteLogin login;

  @BeforeEach
  void listen() throws Exception {
    Path accounts = folder.resolve("accounts");
    PrivateFiles.write(accounts, QuickAccounts.line("ann", "pw") + "\n");
    log.setUseParentHandlers(false);
    log.setFilter(line -> logged.add(line.getMessage()));
    login =
        new RemoteLogin(
            new RemoteAccounts(accounts), new LoginThrottle(System::nanoTime), LIMIT, log);
    listener =
        RemoteListener.start(
            new ServerSocket(0, 100, InetAddress.getLoopbackAddress()),
            new RemoteSession.Shared(login, _ -> {}, _ -> {}, new OlderCibVersionEmulator(), log));
  }

  @AfterEach
  void close() throws IOException {
    for (Socket socket : open) {
      socket.close();
    }
    listener.close();
    login.close();
  }

  @Test
  void manyWrongPasswordsAtOnceLeaveTheProcessFree() throws Exception {
    PrivateFiles.write(
        folder.resolve("accounts"),
        RemoteAccounts.line("bob", "pw") + "\n" + QuickAccounts.line("ann", "pw") + "\n");
    CountDownLatch answered = new CountDownLatch(60);
    for (int i = 0; i < 60; i++) {
      Thread.ofPlatform()
          .start(() -> {
            try {
              assertEquals(Optional.empty(), logIn(connect(), "bob", "wrong"));
            } catch (IOException e) {
              // Refused without a word, as it should be.
            } finally {
              answered.countDown();
            }
          });
    }
    // Whatever else the process does on virtual threads goes on meanwhile.
    Thread other = Thread.ofVirtual().start(() -> {});
    other.join();
    assertTrue(answered.getCount() > 0, "the thread has waited for all checks");
    answered.await();
    assertTrue(
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("remote-password-"))
                .count()
            <= 2);
    // The guesser's own address has a delay by now, which may be longer than the limit.
    assertEquals("cib_result", logInFrom(InetAddress.ofLiteral("127.0.0.2")).name());
  }

  /** It sends a byte now and then, so that no single read takes long. */
  @Test
  void aSlowLoginEndsAsAWhole() throws Exception {
    Socket slow = connect();
    Thread sender =
        Thread.ofVirtual()
            .start(() -> {
              try {
                OutputStream out = slow.getOutputStream();
                while (true) {
                  out.write(0xBD);
                  LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
                }
              } catch (IOException e) {
                // It was closed.
              }
            });

    try {
      assertEquals(-1, slow.getInputStream().read());
    } catch (IOException e) {
      // The end may also be seen as a reset.
    }
    assertTrue(logged.stream().anyMatch(line -> line.contains("did not log in within")));
    sender.join();
  }

  @Test
  void idleConnectionsMakeRoomAndSessionsStay() throws Exception {
    Socket session = connect();
    assertEquals("cib_result", logIn(session, "ann", "pw").orElseThrow().name());
    for (int i = 0; i < 2 * LoginThrottle.MAX_LOGINS; i++) {
      connect();
    }
    // The limit of the idle ones ends before that of whoever comes when they are closed.
    open.get(1).getInputStream().read();
    assertEquals("cib_result", logInFrom(InetAddress.getLoopbackAddress()).name());
    PacemakerFrames.write(
        session.getOutputStream(), 2, Element.of("cib_command", "cib_op", "noop"));
    assertTrue(PacemakerFrames.read(session.getInputStream(), XmlLimits.MESSAGE).isPresent());
  }

  /** A client sees the end of its connection before the server has freed that place. */
  private Element logInFrom(InetAddress address) {
    Optional<Element> answer = Optional.empty();
    for (int i = 0; i < 100 && answer.isEmpty(); i++) {
      answer = tryLogIn(address);
    }
    return answer.orElseThrow();
  }

  private Optional<Element> tryLogIn(InetAddress address) {
    try {
      return logIn(connect(address), "ann", "pw");
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private Socket connect() throws IOException {
    return connect(InetAddress.getLoopbackAddress());
  }

  private Socket connect(InetAddress from) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), listener.port(), from, 0);
    synchronized (open) {
      open.add(socket);
    }
    return socket;
  }

  private static Optional<Element> logIn(Socket socket, String user, String password)
      throws IOException {
    PacemakerFrames.write(
        socket.getOutputStream(),
        1,
        Element.of("cib_command", "op", "authenticate", "user", user, "password", password));
    return PacemakerFrames.read(socket.getInputStream(), XmlLimits.MESSAGE);
  }
}
