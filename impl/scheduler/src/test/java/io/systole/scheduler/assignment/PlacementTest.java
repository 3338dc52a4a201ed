package io.systole.scheduler.assignment;

import static io.systole.scheduler.assignment.Places.places;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.Plans;
import io.systole.scheduler.assignment.Assignment.Step;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.ClusterState;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlacementTest {

  private static Assignment assign(CibBuilder cib) {
    ClusterState cluster = ClusterState.read(cib.build(), 0);
    return Assignment.of(cluster, Preferences.of(cluster));
  }

  private static CibBuilder two() {
    return CibBuilder.nodes("n", "m").resources(primitive("a"), primitive("b"));
  }

  @Test
  void resourcesAreSpread() {
    assertEquals("a=m b=n", places(two()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "score='INFINITY' | a=n b=n",
        "score='-INFINITY' | a=n b=m",
        "score='10' | a=n b=n",
        "score='-10' | a=n b=m",
        "score='0' | a=n b=m",
      })
  void aColocationDrawsOrRepels(String attributes, String places) {
    CibBuilder cib =
        two()
            .constraints(
                at("a", "n", "100"),
                "<rsc_colocation id='c' rsc='b' with-rsc='a' " + attributes + "/>");
    assertEquals(places, places(cib));
  }

  @Test
  void aDependentThatMayNotGoThereStops() {
    CibBuilder cib =
        two()
            .constraints(
                at("a", "n", "INFINITY"),
                at("b", "n", "-INFINITY"),
                at("a", "m", "-INFINITY"),
                "<rsc_colocation id='c' rsc='b' with-rsc='a' score='INFINITY'/>");
    assertEquals("a=n b=-", places(cib));
  }

  @Test
  void whatADependentWishesIsHeardBeforeItsPrimaryIsPlaced() {
    CibBuilder cib =
        two()
            .constraints(
                at("b", "n", "50"),
                "<rsc_colocation id='c' rsc='b' with-rsc='a' score='INFINITY'/>");
    assertEquals("a=n b=n", places(cib));
  }

  @ParameterizedTest
  @CsvSource({"true, a=m b=m", "false, a=n b=n"})
  void onlyAnInfluentialDependentMovesAPrimaryThatRuns(boolean influence, String places) {
    CibBuilder cib =
        two()
            .ran("n", "a", "start=0")
            .ran("m", "a", "monitor=7")
            .constraints(
                at("b", "m", "50"),
                "<rsc_colocation id='c' rsc='b' with-rsc='a' score='INFINITY' influence='"
                    + influence
                    + "'/>");
    assertEquals(places, places(cib));
  }

  @Test
  void aNodeAttributeMayBeWhatHasToBeEqual() {
    CibBuilder cib =
        CibBuilder.nodes("n", "m", "o")
            .attribute("n", "site", "east")
            .attribute("m", "site", "west")
            .attribute("o", "site", "east")
            .resources(primitive("a"), primitive("b"))
            .constraints(
                at("a", "n", "100"),
                at("b", "n", "-INFINITY"),
                "<rsc_colocation id='c' rsc='b' with-rsc='a' score='INFINITY'"
                    + " node-attribute='site'/>");
    assertEquals("a=n b=o", places(cib));
  }

  @ParameterizedTest
  @CsvSource({"0, a=m b=n", "60, a=n b=m"})
  void stickinessKeepsWhatRuns(int stickiness, String places) {
    CibBuilder cib =
        CibBuilder.nodes("n", "m")
            .resources(primitive("a", "resource-stickiness=" + stickiness), primitive("b"))
            .ran("n", "a", "start=0")
            .ran("m", "a", "monitor=7")
            .constraints(at("a", "m", "50"));
    assertEquals(places, places(cib));
  }

  @Test
  void aGroupGoesTogetherOrNotAtAll() {
    CibBuilder cib =
        CibBuilder.nodes("n", "m")
            .resources(group("g", primitive("a"), primitive("b"), primitive("c")))
            .constraints(at("g", "n", "10"), at("b", "m", "-INFINITY"));
    assertEquals("a=n b=n c=n", places(cib));
    CibBuilder divided =
        CibBuilder.nodes("n", "m")
            .resources(group("g", primitive("a"), primitive("b"), primitive("c")))
            .constraints(at("a", "m", "-INFINITY"), at("b", "n", "-INFINITY"));
    assertEquals("a=n b=- c=-", places(divided));
  }

  @Test
  void anExplicitDependentInAGroupBringsTheGroupsWishesWithIt() {
    CibBuilder cib =
        CibBuilder.nodes("n", "m")
            .resources(primitive("x"), group("g", primitive("a"), primitive("b")))
            .constraints(
                at("g", "m", "-INFINITY"),
                "<rsc_colocation id='c' rsc='b' with-rsc='x' score='INFINITY'/>");
    assertEquals("x=n a=n b=n", places(cib));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "clone-max=1 | a:0=m",
        "clone-max=2 | a:0=m a:1=n",
        "clone-max=3 | a:0=m a:1=n a:2=-",
        "globally-unique=true clone-max=3 clone-node-max=2 | a:0=m a:1=n a:2=m",
      })
  void instancesAreSpread(String meta, String places) {
    CibBuilder cib =
        CibBuilder.nodes("n", "m").resources(cloned("c", primitive("a"), meta.split(" ")));
    assertEquals(places, places(cib));
  }

  @ParameterizedTest
  @CsvSource({"10, 5, a:0=n! a:1=m", "5, 10, a:0=m! a:1=n", "-5, -5, a:0=m a:1=n"})
  void theGreatestPromotionScoreIsPromoted(int onN, int onM, String places) {
    CibBuilder cib =
        CibBuilder.nodes("n", "m")
            .resources(cloned("c", primitive("a"), "promotable=true"))
            .status("n", "master-a", Integer.toString(onN))
            .status("m", "master-a", Integer.toString(onM));
    assertEquals(places, places(cib));
  }

  @Test
  void aCloneIsPromotedWhereItsSiteHasAPromotedOne() {
    CibBuilder cib =
        CibBuilder.nodes("n", "m")
            .attribute("n", "site", "east")
            .attribute("m", "site", "west")
            .resources(
                cloned("p", primitive("a"), "promotable=true"),
                cloned("q", primitive("b"), "promotable=true", "promoted-max=2"))
            .status("n", "master-a", "10")
            .status("n", "master-b", "1")
            .status("m", "master-b", "99")
            .constraints(
                "<rsc_colocation id='c' rsc='q' rsc-role='Promoted' with-rsc='p'"
                    + " with-rsc-role='Promoted' node-attribute='site' score='INFINITY'/>");
    assertEquals("a:0=n! a:1=m b:0=m b:1=n!", places(cib));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "default | a=m b=n c=m",
        "utilization | a=m b=- c=-",
        "balanced | a=m b=- c=-",
      })
  void utilizationIsALimit(String strategy, String places) {
    String heavy = "<utilization id='%s-u'><nvpair id='%s-c' name='cpu' value='4'/></utilization>";
    CibBuilder cib =
        CibBuilder.nodes("n", "m")
            .option("placement-strategy", strategy)
            .resources(loaded("a", heavy), loaded("b", heavy), loaded("c", heavy));
    // Only m has room, and for one of them.
    assertEquals(places, places(withRoom(cib)));
  }

  private static String loaded(String id, String utilization) {
    return primitive(id).replace("</primitive>", utilization.formatted(id, id) + "</primitive>");
  }

  private static CibBuilder withRoom(CibBuilder cib) {
    return cib.statusSet(
        "m", "<utilization id='m-u'><nvpair id='m-c' name='cpu' value='4'/></utilization>");
  }

  @Test
  void aRuleForARoleDoesNotCountForWhatIsOnlyStarted() {
    CibBuilder cib =
        CibBuilder.nodes("n", "m")
            .resources(cloned("c", primitive("a"), "promotable=true"))
            .status("n", "master-a", "5")
            .status("m", "master-a", "5")
            .constraints("<rsc_location id='l' rsc='c' role='Promoted' node='n' score='7'/>");
    assertEquals("a:0=m a:1=n!", places(cib));
  }

  @Test
  void everyScoreKeepsItsReason() {
    ClusterState cluster = ClusterState.read(two().constraints(at("a", "n", "7")).build(), 0);
    Preferences preferences = Preferences.of(cluster);
    assertEquals(
        "a n 7 a-at-n",
        preferences.contributions().stream()
            .map(c -> c.resource() + " " + c.node() + " " + c.score() + " " + c.element())
            .findFirst()
            .orElse("none"));
  }

  @Test
  void onlyAnExplainedAssignmentKeepsTheScoresOfItsSteps() {
    CibBuilder cib =
        CibBuilder.nodes("n").resources(cloned("c", primitive("a"), "promotable=true"));

    assertEquals(
        List.of(Step.CLONE, Step.CLONE, Step.PRIMITIVE, Step.PROMOTION),
        cib.to(Plans::explained).assignment().lines().stream()
            .map(Assignment.ScoreLine::step)
            .toList());
    assertEquals(List.of(), assign(cib).lines());
  }

  @Test
  void anInterleavedCloneAvoidsEveryInstanceOfAnother() {
    CibBuilder cib =
        CibBuilder.nodes("l", "m", "n")
            .resources(
                cloned("c", primitive("a"), "clone-max=2"),
                cloned("d", primitive("b"), "interleave=true"))
            .constraints("<rsc_colocation id='apart' rsc='d' with-rsc='c' score='-INFINITY'/>")
            .ran("l", "a", "start=0")
            .ran("m", "a", "start=0");
    assertEquals("a:0=l a:1=m b:0=n b:1=- b:2=-", places(cib));
  }
}
