package io.systole.coordination.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.coordination.wire.ReplicaWire.Hello;
import io.systole.coordination.wire.ReplicaWire.Listing;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.kernel.NodeName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.pcollections.TreePMap;

/**
 * Each letter is a node. All replicas have the same copy and have been in a term, and the last
 * column but one makes {@code a} differ.
 */
class NextTermVotersTest {

  @ParameterizedTest
  @CsvSource({
    "ab, abc, '', '', same, true",
    "ad, abc, '', '', same, false",
    "a, abc, '', bc, same, false",
    "ab, abcd, '', cd, same, true",
    "ab, abcd, '', c, same, false",
    "ab, abcd, '', cd, restarted, false",
    "ab, abcd, '', cd, unaware, false",
    "ab, abcd, '', cd, doubtful, false",
    "abc, abcd, '', d, doubtful, true",
    "a, ab, '', c, same, false",
    "a, ab, abc, bc, same, false",
    "ac, abc, ab, '', same, false",
    "ac, abc, ab, b, same, true",
    "a, abc, ab, '', alone, true",
    "ab, abcde, '', '', alone in an old era, false"
  })
  void aTermNeedsEnoughOfTheVotersAndOfTheFormerOnes(
      String here, String voters, String former, String out, String first, boolean leads) {
    assertEquals(
        leads,
        hellos(here, hello(voters, former, voters).addAllOut(letters(out)), first).mayLead());
  }

  @ParameterizedTest
  @CsvSource({
    "abc, a, '', abc, same, ab/a",
    "abc, ab, a, abc, same, ab/a",
    "ab, ab, '', abc, same, ab/",
    "abc, ab, '', abc, lists ab, ab/",
    "abc, ab, '', abc, released, ab/",
    "ab, '', '', abc, released, /",
    "ab, '', '', abc, same, abc/",
    "abd, abc, '', abd, same, ab/abc",
    "abcd, abc, '', abd, same, abcd/abc",
    "abc, abc, '', ab, same, ab/abc",
    "ab, abc, '', ac, same, abc/",
    "ab, abcd, '', abcd, same, abd/abcd",
    "ab, abcd, '', abcd, alone, abcd/",
    "a, ab, '', ab, same, ab/",
    "a, abc, '', a, alone, ac/abc",
    "a, b, '', a, alone, ab/b"
  })
  void aTermChangesOneVoter(
      String here, String voters, String former, String listed, String first, String expected) {
    ReportedLogPositions hellos = hellos(here, hello(voters, former, listed), first);
    Position next = NextTermVoters.of(hellos).appliedTo(hellos.newest());
    assertEquals(
        expected,
        String.join("", next.getVotersList()) + "/" + String.join("", next.getFormerList()));
  }

  @ParameterizedTest
  @CsvSource({
    "ab, abc, c, true, ab",
    "ab, abc, c, false, abc",
    "ab, abc, '', true, abc",
    "a, ab, b, true, ab"
  })
  void theVotersShrinkWithTheEnginesQuorum(
      String here, String voters, String out, boolean shrinks, String expected) {
    Hello.Builder hello = hello(voters, "", voters).addAllOut(letters(out));
    hello.getListingBuilder().setShrinks(shrinks);
    assertEquals(nodes(expected), NextTermVoters.of(hellos(here, hello, "same")).voters());
  }

  @ParameterizedTest
  @CsvSource({"abc, 3, true", "ab, 3, false", "ab, 2, true", "a, 2, false"})
  void aNewStoreNeedsAsManyNodesAsTheEngineExpects(String here, int expected, boolean leads) {
    Hello.Builder blank = hello("", "", "abc").clearPosition();
    blank.getListingBuilder().setExpected(expected);
    assertEquals(leads, hellos(here, blank, "same").mayLead());
  }

  @Test
  void onlyVotersCommit() {
    Quorum quorum = NextTermVoters.of(hellos("abd", hello("abc", "", "abc"), "same")).quorum();
    assertFalse(quorum.isMetBy(nodes("ad")));
    assertEquals(
        1, quorum.reached(Maps.toMap(nodes("abd"), node -> node.value().equals("b") ? 1L : 2L)));
  }

  @Test
  void aHolderHasEachEntry() {
    assertEquals(
        Quorum.all(nodes("abc")),
        NextTermVoters.of(hellos("abc", hello("abcde", "abcdef", "abcde"), "alone")).quorum());
  }

  @ParameterizedTest
  @CsvSource({"ab, c, true", "ab, bc, false", "'', c, false", "ab, '', false"})
  void aCopyIsKeptIfAStoreOfOtherNodesReplacesIt(String own, String other, boolean kept) {
    assertEquals(
        kept,
        LogPositionComparison.displaces(
            hello(own, "", "").getPosition(),
            hello(other, "", "").getPositionBuilder().setTerm(9).build()));
  }

  private static Hello.Builder hello(String voters, String former, String listed) {
    return Hello.newBuilder()
        .setInStep(true)
        .setListing(Listing.newBuilder().addAllNodes(letters(listed)).setExpected(listed.length()))
        .setPosition(
            Position.newBuilder()
                .setEra(1)
                .setPromised(1)
                .setTerm(1)
                .addAllVoters(letters(voters))
                .addAllFormer(letters(former)));
  }

  private static ReportedLogPositions hellos(String here, Hello.Builder hello, String first) {
    ReportedLogPositions all =
        new ReportedLogPositions(TreePMap.from(Maps.toMap(nodes(here), _ -> hello.build())));
    switch (first) {
      case "restarted" -> hello.clearInStep();
      case "unaware" -> hello.clearOut();
      case "doubtful" -> hello.getPositionBuilder().setDoubtful(true);
      case "alone" -> hello.getPositionBuilder().setAlone(true);
      case "alone in an old era" -> hello.getPositionBuilder().setAlone(true).clearEra();
      case "lists ab" -> hello.getListingBuilder().clearNodes().addAllNodes(letters("ab"));
      case "released" -> hello.clearListing();
      default -> assertEquals("same", first);
    }
    return all.plus(new NodeName("a"), hello.build());
  }

  private static List<String> letters(String text) {
    return text.chars().mapToObj(Character::toString).toList();
  }

  private static ImmutableSortedSet<NodeName> nodes(String text) {
    return LogPositionComparison.nodes(letters(text));
  }
}
