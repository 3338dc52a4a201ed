package io.systole.scheduler.assignment;

import static io.systole.scheduler.assignment.Places.places;
import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.ban;
import static io.systole.testing.cibs.Constraints.with;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how far and how strongly preferences propagate through colocations. */
class WishesTest {
  private static final long SMALL_STACK = 512 * 1024;

  private static CibBuilder two() {
    return nodes("n", "m").resources(primitive("a"), primitive("b"));
  }

  /** Each resource is with the one before it, and is declared before it. */
  private static CibBuilder chain(int length) {
    CibBuilder cib = nodes("n", "m");
    for (int i = length - 1; i > 0; i--) {
      cib.resources(primitive("r" + i)).constraints(with("r" + i, "r" + (i - 1)));
    }
    return cib.resources(primitive("r0"));
  }

  private static long on(String node, CibBuilder cib) {
    return cib.to(Plans::graph).work().stream()
        .filter(action -> action.endsWith(" " + node))
        .count();
  }

  @Test
  void aChainDoesNotNeedAStackOfItsLength() throws Exception {
    FutureTask<Long> started = new FutureTask<>(() -> on("m", chain(1500)));
    Thread.ofPlatform().stackSize(SMALL_STACK).start(started);

    assertEquals(1500, started.get());
  }

  @Test
  void theEndOfAChainIsHeardAtItsHead() {
    assertEquals(300, on("n", chain(300).constraints(ban("r299", "m"))));
  }

  @Test
  void aChainThatWasHeardFaintlyElsewhereIsHeardInFullAtItsHead() {
    CibBuilder cib =
        chain(300)
            .resources(primitive("x"))
            .constraints(ban("r299", "m"), ban("x", "n"), with("r0", "x", "10"));

    assertEquals(300, on("n", cib));
  }

  @Test
  void aCircleOfColocationsIsHeardOnce() {
    CibBuilder cib =
        two().constraints(with("a", "b"), with("b", "a"), at("a", "m", "10"), at("b", "n", "11"));

    assertEquals("a=n b=n", places(cib));
  }

  @ParameterizedTest
  @CsvSource({"9, a=m b=n", "10, a=n b=-"})
  void aPrimaryMakesWayForWhatHasNoChoiceUnlessItSticks(int stickiness, String places) {
    CibBuilder cib =
        two()
            .set("a", "resource-stickiness=" + stickiness)
            .ran("n", "a", "start=0")
            .constraints(at("b", "m", "-10"), with("b", "a", "-INFINITY"));

    assertEquals(places, places(cib));
  }

  @ParameterizedTest
  @CsvSource({"off, a=n b=o", "on, a=m b=m"})
  void aWishForANodeCountsForItsSiteIfTheNodeIsAvailable(String standby, String places) {
    CibBuilder cib =
        nodes("n", "m", "o")
            .resources(primitive("a"), primitive("b"))
            .attribute("m", "site", "x")
            .attribute("n", "site", "y")
            .attribute("o", "site", "y")
            .attribute("o", "standby", standby)
            .constraints(at("b", "o", "10"), with("b", "a", "INFINITY", "node-attribute=site"));

    assertEquals(places, places(cib));
  }

  @ParameterizedTest
  @CsvSource({"off, a=m b=m", "on, a=m b=n"})
  void amongNodesThatAreEquallyWishedThePresentOneIsKeptIfItIsAvailable(
      String standby, String places) {
    CibBuilder cib =
        nodes("n", "m", "o")
            .resources(primitive("a", "priority=1"), primitive("b"))
            .ran(standby.equals("on") ? "o" : "m", "b", "start=0")
            .attribute("o", "standby", standby)
            .constraints(at("a", "m"), at("b", "n", "5"), at("b", "m", "5"), at("b", "o", "5"));

    assertEquals(places, places(cib));
  }

  @Test
  void ofTwoPrimariesTheOneWithoutAChoiceDecides() {
    CibBuilder cib =
        nodes("n", "m", "o")
            .resources(primitive("x"), primitive("a"), primitive("b"))
            .constraints(with("x", "a"), with("x", "b"), ban("b", "n"), ban("b", "m"));

    assertEquals("x=o a=o b=o", places(cib));
  }

  @ParameterizedTest
  @CsvSource({"INFINITY, n", "10, m"})
  void pastAnUnmanagedMemberOnlyAMandatoryColocationOfTheGroupCounts(String score, String node) {
    CibBuilder cib =
        nodes("n", "m")
            .resources(
                primitive("a"), group("g", primitive("b", "is-managed=false"), primitive("c")))
            .set("g", "collocated=false")
            .constraints(ban("a", "m"), with("g", "a", score));

    assertEquals("a=n b=- c=" + node, places(cib));
  }
}
