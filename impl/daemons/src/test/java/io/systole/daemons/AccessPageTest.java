package io.systole.daemons;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.daemons.AccessPage.Row;
import io.systole.ipc.IpcException;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlLimits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends each request of {@code schemas/ipc/examples} as each kind of user, and compares what comes
 * of it with the table of docs/reference/requests.md.
 */
@Timeout(Timeouts.HANG_SECONDS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("lab")
final class AccessPageTest {

  private static final Path EXAMPLES = Path.of("../../schemas/ipc/examples");

  /** A user with a group of the same name, on every Linux. */
  private static final String MEMBER = "daemon";

  private static final String STRANGER = "65534";

  /** By Pacemaker's convention. */
  private static final String CLUSTER_USER = "hacluster";

  private static final ImmutableSet<String> REFUSALS =
      ImmutableSet.of("permission-denied", "edit-denied", "no-connection");

  private GuardedNode node;
  private OtherUser member;
  private OtherUser stranger;

  /** A request to a role, with the row that is about it. */
  record Sent(String role, Element body, Row row) {

    @Override
    public String toString() {
      return role + " " + row.request() + " " + row.attribute();
    }
  }

  static Stream<Sent> requests() throws Exception {
    ImmutableList<Row> rows = AccessPage.rows();
    List<Sent> all = new ArrayList<>();
    for (String role : RoleRegistry.systole().names()) {
      examples(role, rows, all);
    }
    examples("supervisor", rows, all);
    return all.stream();
  }

  private static void examples(String role, ImmutableList<Row> rows, List<Sent> all)
      throws Exception {
    byte[] file = Files.readAllBytes(EXAMPLES.resolve(role + ".xml"));
    for (Element message : Xml.parse(file, XmlLimits.MESSAGE).children("request")) {
      Element body = message.children().getFirst();
      // A version conflict is reported before any rights are checked.
      if (!body.has("if-version")) {
        Row row =
            rows.stream()
                .filter(one -> one.isAbout(role, body))
                .max(Comparator.comparing(Row::attribute))
                .orElseThrow(() -> new AssertionError("no row for " + role + " " + body));
        all.add(new Sent(role, body, row));
      }
    }
  }

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can be two users");
    assumeTrue(Files.isExecutable(OtherUser.SETPRIV), "setpriv is needed to be another user");
    member = new OtherUser(folder, MEMBER, MEMBER);
    stranger = new OtherUser(folder, STRANGER, STRANGER);
    ImmutableList<String> roles =
        ImmutableList.<String>builder()
            .addAll(RoleRegistry.systole().names())
            .add("supervisor")
            .build();
    node = new GuardedNode(folder, MEMBER, roles);
  }

  @AfterAll
  void stop() throws Exception {
    if (node != null) {
      node.close();
      member.close();
      stranger.close();
    }
  }

  @Test
  void eachRowIsAboutARequest() throws Exception {
    List<Row> rows = new ArrayList<>(AccessPage.rows());
    requests().forEach(sent -> rows.remove(sent.row()));
    assertEquals(List.of(), rows);
  }

  @ParameterizedTest
  @MethodSource("requests")
  void theDaemonsMaySendAll(Sent sent) {
    String code;
    try {
      code = node.ask(sent.role(), sent.body()).name();
    } catch (IpcException e) {
      code = e.error().code();
    }
    assertTrue(!REFUSALS.contains(code), code);
  }

  @ParameterizedTest
  @MethodSource("requests")
  void strangersMaySendNothing(Sent sent) throws Exception {
    assertEquals("no", served(stranger, sent));
  }

  @ParameterizedTest
  @MethodSource("requests")
  void membersMaySendWhatTheTableSays(Sent sent) throws Exception {
    node.lists(MEMBER, false, ImmutableList.of());
    assertEquals(sent.row().members(), served(member, sent));
  }

  @ParameterizedTest
  @MethodSource("requests")
  void restrictedMembersNeedWhatTheTableSays(Sent sent) throws Exception {
    String needed = sent.row().restricted();
    ImmutableList<String> all = ImmutableList.of("write", "/cib");
    if (needed.equals("no")) {
      node.lists(MEMBER, true, ImmutableList.of(all));
      assertEquals("no", served(member, sent));
    } else if (needed.equals("yes")) {
      node.lists(MEMBER, true, ImmutableList.of());
      assertEquals("yes", served(member, sent));
    } else if (needed.equals("in part")) {
      node.lists(MEMBER, true, ImmutableList.of(ImmutableList.of("read", "/cib")));
      assertEquals("yes", served(member, sent));
    } else {
      String kind = needed.substring(0, needed.indexOf(' '));
      ImmutableList<String> paths = sent.row().paths(sent.body());
      node.lists(MEMBER, true, permissions(ImmutableList.of("read", "/cib/@none"), kind, paths));
      assertEquals("yes", served(member, sent));
      // All but one of them is not enough.
      for (String path : paths) {
        node.lists(MEMBER, true, permissions(all, "deny", ImmutableList.of(path)));
        assertEquals("no", served(member, sent), path);
      }
    }
  }

  @Test
  void anAnswerHasOnlyWhatMayBeRead() throws Exception {
    node.lists(
        MEMBER,
        true,
        permissions(
            ImmutableList.of("read", "/cib"),
            "deny",
            ImmutableList.of("//nvpair[@name='hidden']")));
    Element answer = member.ask(node.socket("attributes"), Element.of("attributes"));
    assertTrue(answer.toString().contains("open"), answer::toString);
    assertTrue(!answer.toString().contains("hidden"), answer::toString);
  }

  /**
   * A user who knows all of the CIB but a password could try passwords until the digest matches.
   */
  @Test
  void theDigestIsThatOfWhatMayBeRead() throws Exception {
    node.lists(
        MEMBER,
        true,
        permissions(ImmutableList.of("read", "/cib"), "deny", ImmutableList.of("//acl_role")));
    Element state = member.ask(node.socket("cib"), Element.of("state")).children().getFirst();
    Element seen = member.ask(node.socket("cib"), Element.of("query")).children().getFirst();
    assertEquals(seen.digest().toString(), state.attribute("digest", ""));
  }

  @Test
  void noListRestrictsTheUserOfTheCluster(@TempDir Path other) throws Exception {
    boolean known = Files.readString(Path.of("/etc/passwd")).contains("\n" + CLUSTER_USER + ":");
    assumeTrue(known, "SKIPPED: there is no user " + CLUSTER_USER);
    node.lists(CLUSTER_USER, true, ImmutableList.of());
    try (OtherUser cluster = new OtherUser(other, CLUSTER_USER, MEMBER)) {
      for (Sent sent : requests().toList()) {
        boolean free = sent.row().members().equals("yes") || sent.row().attribute().equals("user");
        assertEquals(free ? "yes" : "no", served(cluster, sent), sent::toString);
      }
    }
  }

  @Test
  void whoseRightsNobodyKnowsIsRefused(@TempDir Path other) throws Exception {
    Files.setPosixFilePermissions(other, PosixFilePermissions.fromString("rwxr-xr-x"));
    try (GuardedNode alone = new GuardedNode(other, MEMBER, ImmutableList.of("fencer", "cib"))) {
      Element fence = Element.of("fence", "target", "node2", "action", "off");
      assertEquals(
          GuardedNode.CAME_THROUGH,
          member.ask(alone.socket("fencer"), fence).attribute("code", ""));
      alone.stop("cib");
      assertEquals(
          "permission-unknown", member.ask(alone.socket("fencer"), fence).attribute("code", ""));
    }
  }

  private static ImmutableList<ImmutableList<String>> permissions(
      ImmutableList<String> first, String kind, ImmutableList<String> paths) {
    return Stream.concat(Stream.of(first), paths.stream().map(path -> ImmutableList.of(kind, path)))
        .collect(ImmutableList.toImmutableList());
  }

  private String served(OtherUser user, Sent sent) throws Exception {
    Element reply = user.ask(node.socket(sent.role()), sent.body());
    return REFUSALS.contains(reply.attribute("code", "")) ? "no" : "yes";
  }
}
