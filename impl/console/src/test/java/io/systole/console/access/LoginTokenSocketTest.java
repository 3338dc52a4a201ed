package io.systole.console.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.console.http.ConsoleLimits;
import io.systole.ipc.Credentials;
import io.systole.ipc.IpcServer;
import io.systole.node.config.NodeConfiguration;
import io.systole.testing.FileCluster;
import io.systole.xml.Element;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Each user manages only their own links and tokens. */
class LoginTokenSocketTest {
  private final Set<String> users = new ConcurrentSkipListSet<>(List.of("ann", "bob"));
  private NodeConfiguration node;
  private Tokens tokens;
  private Logins logins;
  private IpcServer server;
  private LoginTokenClient ann;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    node = NodeConfiguration.read(new FileCluster(folder).configuration());
    tokens = new Tokens(folder.resolve("tokens"));
    logins =
        new Logins(
            name -> Optional.of(name).filter(users::contains),
            Optional.empty(),
            Optional.of(tokens),
            () -> 0);
    server = LoginTokenSocket.open(node, logins, tokens, key -> key);
    ann = new LoginTokenClient(node, Optional.of("ann"));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void tokensAreMadeListedAndDeletedPerUser() throws Exception {
    LoginTokenClient all = new LoginTokenClient(node, Optional.empty());
    assertTrue(logins.ofToken(ann.createToken("t", "1", true)).orElseThrow().readOnly());
    assertFalse(
        logins
            .ofToken(
                new LoginTokenClient(node, Optional.of("bob"))
                    .createToken("t", "" + ConsoleLimits.MAX_TOKEN_DAYS, false))
            .orElseThrow()
            .readOnly());
    assertEquals(List.of(1, 2), List.of(ann.tokens().size(), all.tokens().size()));
    assertEquals(Kind.EXISTS, kind(() -> ann.createToken("t", "1", true)));
    assertEquals(Kind.NO_SUCH, kind(() -> ann.deleteToken("other")));
    ann.deleteToken("t");
    assertEquals(List.of("bob"), all.tokens().stream().map(Tokens.Token::user).toList());
    users.remove("bob");
    assertEquals(List.of(), all.tokens());
  }

  @Test
  void namesDaysAndNumbersHaveLimits() throws Exception {
    for (String days : List.of("x", "0", "" + (ConsoleLimits.MAX_TOKEN_DAYS + 1))) {
      assertEquals(Kind.USAGE, kind(() -> ann.createToken("t", days, true)));
    }
    assertEquals(Kind.USAGE, kind(() -> ann.createToken("a b", "1", true)));
    for (int count = 0; count < ConsoleLimits.MAX_PER_USER; count++) {
      ann.createToken("t" + count, "1", true);
    }
    assertEquals(Kind.USAGE, kind(() -> ann.createToken("t", "1", true)));
  }

  @Test
  void onlyRootActsForAnother() throws Exception {
    ann.createToken("t", "1", true);
    LoginTokenSocket socket = new LoginTokenSocket(logins, tokens, key -> key);
    Credentials bob = new Credentials("bob", "");
    assertEquals(Element.of("tokens"), socket.answer(Element.of("tokens"), bob));
    assertEquals(
        Kind.NOT_ALLOWED, kind(() -> socket.answer(Element.of("link", "user", "ann"), bob)));
    assertEquals(
        "ann",
        logins
            .ofSession(logins.byLink(ann.link(), InetAddress.getLoopbackAddress()), false)
            .orElseThrow()
            .name());
  }

  @Test
  void aStoppedConsoleIsNamed() {
    server.close();
    assertEquals(
        "the console of this node does not run",
        assertThrows(AdminException.class, ann::link).getMessage());
  }

  private static Kind kind(Executable refused) {
    return assertThrows(AdminException.class, refused).kind();
  }
}
