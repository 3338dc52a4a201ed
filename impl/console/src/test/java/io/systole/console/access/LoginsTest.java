package io.systole.console.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.console.http.ConsoleLimits;
import io.systole.console.http.HttpRefusal;
import io.systole.ipc.AccessPolicy;
import io.systole.node.access.LoginThrottle;
import io.systole.node.access.RemoteAccounts;
import io.systole.posix.Accounts;
import io.systole.posix.PrivateFiles;
import io.systole.testing.AclNode;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Links, sessions and tokens end with their time and with their account. */
class LoginsTest {
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  private final AtomicLong clock = new AtomicLong();
  private final Map<String, String> uids = new HashMap<>(Map.of("ann", "1000", "bob", "1001"));
  private boolean silent;
  private Path accounts;
  private Path file;
  private Tokens tokens;
  private Logins logins;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    accounts = folder.resolve("accounts");
    PrivateFiles.write(accounts, AclNode.ACCOUNT);
    file = folder.resolve("state/tokens");
    tokens = new Tokens(file);
    LocalUsers users =
        name -> {
          if (silent) {
            throw new IOException("no answer");
          }
          return Optional.ofNullable(uids.get(name));
        };
    logins =
        new Logins(
            users, Optional.of(new RemoteAccounts(accounts)), Optional.of(tokens), clock::get);
  }

  @Test
  void linksAndSessionsExpire() throws Exception {
    assertFalse(logins.awaitFirst(Duration.ZERO));
    String late = logins.link("ann");
    String idle = session("ann");
    String busy = session("ann");
    assertTrue(logins.awaitFirst(Duration.ZERO));
    Duration step = ConsoleLimits.IDLE_SESSION.dividedBy(2);
    while (clock.addAndGet(step.toNanos()) < ConsoleLimits.LONGEST_SESSION.toNanos()) {
      assertTrue(logins.ofSession(busy, true).isPresent());
      assertEquals(clock.get() == step.toNanos(), isValid(idle));
      assertEquals(401, status(() -> logins.byLink(late, HERE)));
    }
    assertFalse(isValid(busy));
    assertTrue(isValid(session("ann")));
  }

  @Test
  void aLinkServesOnceAndASessionUntilItsEnd() throws Exception {
    String link = logins.link("ann");
    String session = logins.byLink(link, HERE);
    assertEquals(401, status(() -> logins.byLink(link, HERE)));
    assertEquals("ann", logins.ofSession(session, false).orElseThrow().toString());
    assertNotEquals(Logins.csrf(session), Logins.csrf(link));
    logins.end(session);
    assertFalse(isValid(session));
    assertEquals(403, status(() -> logins.link("eve")));
  }

  @Test
  void afterAWrongPasswordItsAddressWaits() throws Exception {
    assertEquals(401, status(() -> logins.byPassword("alice", "wrong", HERE)));
    assertEquals(429, status(this::alice));
    clock.addAndGet(LoginThrottle.FIRST_DELAY.toNanos());
    assertTrue(isValid(alice()));
    assertEquals(401, status(() -> logins.byPassword("alice:1000", AclNode.PASSWORD, HERE)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noSessionReturnsWithItsAccount(boolean wholeFile) throws Exception {
    String used = alice();
    String unused = alice();
    if (wholeFile) {
      Files.delete(accounts);
    } else {
      PrivateFiles.write(accounts, "");
    }
    assertFalse(isValid(used));
    PrivateFiles.write(accounts, AclNode.ACCOUNT);
    assertFalse(isValid(used) || isValid(unused));
  }

  @Test
  void allThatARemovedUserHadEndsWithoutARequest() throws Exception {
    String link = logins.link("ann");
    String session = session("ann");
    String token = token("ann");
    String othersSession = session("bob");
    String othersToken = token("bob");
    uids.remove("ann");
    logins.sweep();
    uids.put("ann", "1000");
    assertEquals(401, status(() -> logins.byLink(link, HERE)));
    assertFalse(isValid(session) || logins.ofToken(token).isPresent());
    assertTrue(isValid(othersSession) && logins.ofToken(othersToken).isPresent());
  }

  @Test
  void aTokenOfTheFirstFormatIsBoundToThePresentUid() throws Exception {
    String token = token("ann");
    PrivateFiles.write(file, Files.readString(file).replaceAll(" (uid|format)=\"\\d+\"", ""));
    logins.sweep();
    assertEquals(Optional.of(new User("ann", false, "1000", true)), logins.ofToken(token));
    uids.put("ann", "2000");
    assertEquals(Optional.empty(), logins.ofToken(token));
    assertEquals(List.of(), tokens.all());
  }

  @Test
  void aSystemThatDoesNotAnswerRefusesButEndsNothing() throws Exception {
    String session = session("ann");
    String token = token("ann");
    silent = true;
    assertFalse(isValid(session) || logins.ofToken(token).isPresent());
    assertEquals(503, status(() -> logins.link("ann")));
    silent = false;
    assertTrue(isValid(session) && logins.ofToken(token).isPresent());
  }

  @Test
  void sessionsAreLimitedPerUserAndInAll() throws Exception {
    String others = session("bob");
    String oldest = session("ann");
    for (int count = 1; count <= ConsoleLimits.MAX_PER_USER; count++) {
      assertTrue(isValid(oldest));
      session("ann");
    }
    assertTrue(!isValid(oldest) && isValid(others));
    for (int count = ConsoleLimits.MAX_PER_USER + 1;
        count < ConsoleLimits.MAX_OF_ALL_USERS;
        count++) {
      uids.put("u" + count, "1");
      session("u" + count);
    }
    assertEquals(429, status(() -> session("bob")));
  }

  @Test
  void anExpiredTokenAndAnExposedFileAreRefused() throws Exception {
    String key = tokens.add(new Tokens.Token("old", "ann", false, Instant.EPOCH), "1000");
    assertEquals(Optional.empty(), logins.ofToken(key));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
    assertThrows(AdminException.class, tokens::all);
  }

  @Test
  void theSystemAdmitsRootTheOwnerAndTheGroup() throws Exception {
    LocalUsers users = LocalUsers.of(new AccessPolicy("keeper", Optional.of("daemon")));
    assertEquals(Optional.of("0"), users.uid("root"));
    assertEquals(Optional.of("0"), users.uid("keeper"));
    assertEquals(
        Accounts.user("daemon").map(user -> Long.toString(user.id())), users.uid("daemon"));
    assertEquals(Optional.empty(), users.uid("nobody"));
  }

  private String alice() throws AdminException {
    return logins.byPassword("alice", AclNode.PASSWORD, HERE);
  }

  private String session(String user) throws AdminException {
    return logins.byLink(logins.link(user), HERE);
  }

  private String token(String user) throws AdminException {
    return tokens.add(
        new Tokens.Token("t", user, true, Instant.now().plusSeconds(1000)),
        logins.admitted(user).account());
  }

  private boolean isValid(String session) {
    return logins.ofSession(session, false).isPresent();
  }

  private static int status(Executable refused) {
    return HttpRefusal.status(assertThrows(AdminException.class, refused));
  }
}
