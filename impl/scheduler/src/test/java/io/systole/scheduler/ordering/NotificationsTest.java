package io.systole.scheduler.ordering;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.Resources;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which instances of a clone are notified, and of which others. */
class NotificationsTest {

  private static final String AVAILABLE = "CRM_meta_notify_available_uname";

  @ParameterizedTest
  @CsvSource({
    "always, false, 'm n'",
    "exclusive, false, 'n'",
    "exclusive, true, 'm n'",
  })
  void availableAreNodesThatWereNotFoundToBeOutOfTheQuestion(
      String discovery, boolean lost, String available) {
    CibBuilder cib =
        CibBuilder.nodes("n", "m")
            .fencing()
            .resources(cloned("c", primitive("a"), "notify=true"))
            .constraints(
                "<rsc_location id='l' rsc='c' node='n' score='1' resource-discovery='%s'/>"
                    .formatted(discovery))
            .ran("n", "a", "monitor=7")
            .ran("m", "a", "monitor=7");
    GraphWords plan = (lost ? cib.lost("m") : cib).to(Plans::graph);
    assertEquals(available, plan.attribute("a_start_0 n", AVAILABLE));
  }

  /** The instance on m needs one of d there, and d may be kept from m. */
  @ParameterizedTest
  @CsvSource({"0, true", "-INFINITY, false"})
  void nobodyIsToldOfStartsOfWhichNoneCanBe(String score, boolean told) {
    GraphWords plan =
        CibBuilder.nodes("n", "m")
            .resources(
                cloned("d", primitive("b"), "interleave=true"),
                cloned("c", primitive("a"), "notify=true", "interleave=true"))
            .constraints(
                "<rsc_location id='l' rsc='d' node='m' score='%s'/>".formatted(score),
                "<rsc_order id='o' first='d' then='c'/>")
            .ran("n", "b", "start=0")
            .ran("n", "a", "start=0")
            .ran("m", "b", "monitor=7")
            .ran("m", "a", "monitor=7")
            .to(Plans::graph);
    assertTrue(plan.actions().contains("c_post_notify_running_0"), plan::toString);
    assertEquals(told, plan.actions().contains("a_pre_notify_start_0 n"), plan::toString);
    assertEquals(told, plan.actions().contains("a_post_notify_start_0 m"), plan::toString);
  }

  @ParameterizedTest
  @CsvSource({"host, 'm n'", "guest, ''"})
  void hostsAreToldOnlyWhereAttributesAreTheirs(String target, String hosts) {
    GraphWords plan =
        CibBuilder.nodes("m", "n")
            .resources(
                cloned("c", primitive("a"), "notify=true", "container-attribute-target=" + target))
            .to(Plans::graph);
    assertEquals(hosts, plan.attribute("a:0_start_0 m", "CRM_meta_notify_all_hosts"));
  }

  @Test
  void aClonedGroupIsToldOfAFencedMember() {
    GraphWords plan =
        CibBuilder.nodes("n", "m")
            .fencing()
            .resources(cloned("c", Resources.group("g", primitive("a")), "notify=true"))
            .ran("n", "a", "start=0")
            .ran("m", "a", "start=0")
            .lost("m")
            .to(Plans::graph);
    assertTrue(plan.waits("a_notified_0", "a_post_notify_stop_0 n"), plan::toString);
  }

  @Test
  void aNodeThatHasNotJoinedIsToldNothing() {
    GraphWords plan =
        CibBuilder.nodes("l", "m", "n")
            .fencing()
            .resources(cloned("c", primitive("a"), "notify=true"))
            .state("m", "in_ccm='true' crmd='online' join='pending' expected='member'")
            .lost("n")
            .ran("l", "a", "start=0")
            .ran("m", "a", "start=0")
            .ran("n", "a", "start=0")
            .to(Plans::graph);
    assertTrue(plan.actions().contains("a_pre_notify_stop_0 l"), plan::toString);
    assertEquals(List.of(), plan.actions().stream().filter(a -> a.endsWith(" m")).toList());
  }

  @Test
  void anInstanceThatStopsTwiceIsToldWithTheNodeWhoseIdIsFirstAsText() {
    String[] names = IntStream.rangeClosed(1, 10).mapToObj(i -> "n" + i).toArray(String[]::new);
    GraphWords plan =
        nodes(names)
            .resources(
                cloned("c", primitive("a"), "notify=true", "globally-unique=true", "clone-max=1"))
            .ran("n2", "a:0", "start=0")
            .ran("n10", "a:0", "start=0")
            .to(Plans::graph);

    assertEquals("n10", plan.attribute("a:0_stop_0 n2", "CRM_meta_notify_stop_uname"));
  }
}
