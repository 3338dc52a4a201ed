package io.systole.setup.nodes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.kernel.NodeName;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CorosyncNodesTest {

  private static final String BY_HAND =
      """
      # caf\u00e9 {
      totem {
      \tcluster_name: shop
      \tconfig_version: 7
      }
      nodelist {
      \tnode {
      \t\t# the old one
      \t\tring0_addr: 10.0.0.1
      \t\tname: a
      \t\tnodeid: 1
      \t}
      \tnode {
      \t\tring0_addr: 10.0.0.2
      \t\tname: b
      \t\tnodeid: 2
      \t}
      }
      quorum {
      \tprovider: corosync_votequorum
      %s}
      """;

  @Test
  void twoNodeFollowsTheNumberOfNodes() throws Exception {
    CorosyncNodes two = add(setUp("a=10.0.0.1"), "b=10.0.0.2");
    assertEquals(text(setUp("a=10.0.0.1,b=10.0.0.2")), text(two));
    assertEquals(1, two.quorum());
    CorosyncNodes three = add(two, "c=10.0.0.3");
    assertEquals(text(setUp("a=10.0.0.1,b=10.0.0.2,c=10.0.0.3")), text(three));
    assertEquals(2, three.quorum());
    assertTrue(three.without("a").text().conf().twoNode());
    assertEquals(Optional.empty(), two.without("b").text().value("quorum.two_node"));
  }

  @Test
  void noIdIsUsedTwice() throws Exception {
    CorosyncNodes left = setUp("a=10.0.0.1,b=10.0.0.2,c=10.0.0.3").without("c").without("b");
    assertEquals(4, add(left, "c=10.0.0.3").node("c").orElseThrow().id());
    assertEquals(1, text(left).lines().filter(line -> line.contains("Highest")).count());
    NewClusterSettings.Place place = NewClusterSettings.places("d=10.0.0.4").getFirst();
    assertEquals(10, left.with(place, 9).node("d").orElseThrow().id());
  }

  @Test
  void aRepeatedChangeChangesNothing() throws Exception {
    CorosyncNodes three = add(byHand(""), "c=10.0.0.3");
    assertEquals(text(three), text(add(three, "c=10.0.0.3")));
    assertEquals(text(three.without("b")), text(three.without("b").without("b")));
  }

  @Test
  void otherLinesKeepTheirBytesAndCountersFollow() throws Exception {
    CorosyncNodes two = byHand("\texpected_votes: 2\n\ttwo_node: 1\n");
    String expected =
        BY_HAND
            .formatted("\texpected_votes: 3\n")
            .replace("version: 7", "version: 8")
            .replace(
                "2\n\t}\n",
                "2\n\t}\n\tnode {\n\t\tname: c\n\t\tnodeid: 3\n\t\tring0_addr: 10.0.0.3\n\t}\n");
    assertEquals(expected, text(add(two, "c=10.0.0.3")));
  }

  @Test
  void aNewNodeHasTheLinkNumbersOfTheOthers() throws Exception {
    String file = BY_HAND.formatted("").replace("ring0_addr", "ring3_addr");
    CorosyncNodes two = CorosyncNodes.of(file.getBytes(StandardCharsets.ISO_8859_1));
    assertTrue(text(add(two, "c=10.0.0.3")).contains("ring3_addr: 10.0.0.3"));
  }

  @Test
  void aDeviceThatSplitsEvenlyKeepsOneVote() throws Exception {
    CorosyncNodes three = add(byHand(device("", "ffsplit")), "c=10.0.0.3");
    assertEquals(1, three.voting().device().orElseThrow().votes());
    assertEquals(3, three.quorum());
    assertTrue(three.warnings().getFirst().contains("even number"));
    assertEquals(Optional.empty(), three.without("c").text().value("quorum.two_node"));
    assertEquals(List.of(), three.without("c").warnings());
  }

  @Test
  void aDeviceForTheLastNodeHasTheVotesOfAllOthers() throws Exception {
    CorosyncNodes two = byHand("expected_votes: 3\n" + device("votes: 1\n", "lms"));
    CorosyncNodes three = add(two, "c=10.0.0.3");
    assertEquals(2, three.voting().device().orElseThrow().votes());
    assertEquals(Optional.of("5"), three.text().value("quorum.expected_votes"));
  }

  @Test
  void theNodeThatBreaksTiesStays() throws Exception {
    CorosyncNodes two = byHand("auto_tie_breaker: 1\nauto_tie_breaker_node: 2\n");
    assertEquals(Kind.UNSAFE, assertThrows(AdminException.class, () -> two.without("b")).kind());
    assertEquals(
        Optional.empty(), add(two, "c=10.0.0.3").without("a").text().value("quorum.two_node"));
  }

  @ParameterizedTest
  @CsvSource({
    "b=10.0.0.9, EXISTS",
    "B=10.0.0.2, EXISTS",
    "c=10.0.0.2, EXISTS",
    "c=10.0.0.3+10.1.0.3, USAGE",
    "c=fd00::3, USAGE",
    "c=10.0.0.3 }, USAGE"
  })
  void aNodeThatCorosyncWouldNotTakeIsRefused(String place, Kind kind) {
    assertEquals(kind, assertThrows(AdminException.class, () -> add(byHand(""), place)).kind());
  }

  @Test
  void differencesAreNamed() throws Exception {
    CorosyncNodes two = byHand("two_node: 1\n");
    assertEquals(
        List.of(
            "+ nodelist.node3.name: c",
            "+ nodelist.node3.nodeid: 3",
            "+ nodelist.node3.ring0_addr: 10.0.0.3",
            "- quorum.two_node: 1",
            "- totem.config_version: 7",
            "+ totem.config_version: 8"),
        two.difference(add(two, "c=10.0.0.3")));
    assertEquals(Optional.of("quorum.two_node"), two.firstDifference(byHand("")));
  }

  @Test
  void theIdsEndAtTheLimitOfTheTransport() throws Exception {
    NewClusterSettings.Place place = NewClusterSettings.places("c=10.0.0.3").getFirst();
    assertEquals(65_535, byHand("").with(place, 65_534).node("c").orElseThrow().id());
    for (int highest : List.of(65_535, Integer.MAX_VALUE)) {
      assertThrows(AdminException.class, () -> byHand("").with(place, highest));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          "" | c=10.0.0.3 | quorum.expected_votes | ""
          expected_votes: 0 | c=10.0.0.3 | quorum.expected_votes | 0
          expected_votes: 2 | a | quorum.expected_votes | 1
          expected_votes: 1 | a | quorum.expected_votes | 1
          expected_votes: 2;expected_votes: 4 | a | quorum.expected_votes | 3
          "" | c=host | nodelist.node3.ring0_addr | host
          device {;model: net;votes: 2;} | a | quorum.device.votes | 1
          device {;model: other;votes: 2;} | a | quorum.device.votes | 2
          device {;model: net;net {;votes: 7;};} | a | quorum.device.net.votes | 7
          """)
  void aValueFollowsAChange(String quorum, String change, String key, String value)
      throws Exception {
    CorosyncNodes before = byHand(quorum.replace(';', '\n') + "\n");
    CorosyncNodes after = change.contains("=") ? add(before, change) : before.without(change);
    assertEquals(value, after.text().value(key).orElse(""));
  }

  @ParameterizedTest
  @CsvSource({
    "last_man_standing: 1, false",
    "last_man_standing: 0, true",
    "auto_tie_breaker: 0, true"
  })
  void twoNodeYieldsToOtherWaysToBreakATie(String option, boolean twoNode) throws Exception {
    CorosyncNodes two = add(byHand(option + "\n"), "c=10.0.0.3").without("c");
    assertEquals(twoNode, two.text().conf().twoNode());
    assertEquals(twoNode, two.warnings().toString().contains("fence each other"));
  }

  @Test
  void aVersionOfZeroIsNoCounter() throws Exception {
    CorosyncNodes two = of(text(byHand("")).replace("version: 7", "version: 0"));
    assertEquals(Optional.of("0"), two.without("a").text().value("totem.config_version"));
    assertEquals(Optional.empty(), two.firstDifference(byHand("")));
  }

  @Test
  void aNodeHasItsOwnVotes() throws Exception {
    CorosyncNodes two = of(text(byHand("")).replace("name: a", "name: a\nquorum_votes: 3"));
    assertEquals(
        List.of(3, 1, 0, 3), List.of(two.votes("a"), two.votes("b"), two.votes("c"), two.quorum()));
  }

  @Test
  void eachLinkHasItsOwnVersionOfIp() throws Exception {
    CorosyncNodes one = setUp("a=10.0.0.1+fd00::1");
    assertEquals(
        text(setUp("a=10.0.0.1+fd00::1,b=10.0.0.2+fd00::2")), text(add(one, "b=10.0.0.2+fd00::2")));
    assertThrows(AdminException.class, () -> add(one, "b=10.0.0.2+10.1.0.2"));
    assertEquals(List.of("a", "b"), add(setUp("a=host"), "b=fd00::2").names());
  }

  @Test
  void aRemovalKeepsAllOtherLines() throws Exception {
    String note = "# Highest nodeid so far, for 'systole node add': ";
    String text = text(byHand(""));
    assertEquals(
        text.replace("version: 7", "version: 8")
            .replace("nodelist", note + "5\nnodelist")
            .replace("\tnode {\n\t\tring0_addr: 10.0.0.2\n\t\tname: b\n\t\tnodeid: 2\n\t}\n", ""),
        text(of(note + "5\n" + text + note + "x\n").without("b")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          q {;} | q {;  k: 2;}
          q {;;   j: 1;} | q {;;   j: 1;   k: 2;}
          q {; k: 1; j: 1;} | q {; k: 2; j: 1;}
          q {; k: 1;};q {; j: 1;};r {; k: 1;} | q {; k: 2;};q {; j: 1;};r {; k: 1;}
          q {; s {;  k: 1; }; k: 1; t {; };} | q {; s {;  k: 1; }; k: 2; t {; };}
          q {; k: 1; s {;  k: 1; };} | q {; k: 2; s {;  k: 1; };}
          q {;k:2;} | q {;k:2;}
          """)
  void aKeyIsWrittenInItsPlace(String before, String after) throws Exception {
    CorosyncConfEditor text = of(before.replace(';', '\n')).text();
    assertEquals(
        after.replace(';', '\n'),
        text(new CorosyncNodes(text.withValue("q", "k", Optional.of("2")))));
  }

  @Test
  void aFaultyFileIsRefused() throws Exception {
    FolderCluster.refused("Correct the file", () -> of("totem {"));
    FolderCluster.refused("no section nodelist.node", () -> add(of(""), "a=10.0.0.1"));
  }

  private static CorosyncNodes of(String text) throws AdminException {
    return CorosyncNodes.of(text.getBytes(ISO_8859_1));
  }

  private static String device(String votes, String algorithm) {
    return "device {\nmodel: net\n" + votes + "net {\nalgorithm: " + algorithm + "\n}\n}\n";
  }

  private static CorosyncNodes byHand(String quorum) throws AdminException {
    return of(BY_HAND.formatted(quorum));
  }

  private static CorosyncNodes setUp(String nodes) throws AdminException {
    NewClusterSettings setup =
        new NewClusterSettings("shop", new NodeName("a"), NewClusterSettings.places(nodes), 1000);
    return CorosyncNodes.of(setup.corosyncConf().getBytes(ISO_8859_1));
  }

  private static CorosyncNodes add(CorosyncNodes membership, String place) throws AdminException {
    return membership.with(NewClusterSettings.places(place).getFirst(), 0);
  }

  private static String text(CorosyncNodes membership) {
    return new String(membership.text().bytes(), ISO_8859_1);
  }
}
