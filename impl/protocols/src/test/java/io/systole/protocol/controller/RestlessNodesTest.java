package io.systole.protocol.controller;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static io.systole.protocol.controller.TestCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestlessNodesTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final TestCluster cluster = WebService.running();
  private int incarnation = 1;

  /** n2 is lost, fenced and started again; the fencers remember these fencings of it. */
  private void comeAndGo(Duration... ago) {
    cluster.crash(2);
    cluster
        .nodes
        .values()
        .forEach(each ->
            each.happen(
                new ControllerEvent.FencingsRemembered(node(2), ImmutableList.copyOf(ago))));
    cluster.restartController(2, ++incarnation);
  }

  private Map<String, String> attributes() {
    return cluster.attributes.getOrDefault(node(2), new TreeMap<>());
  }

  private void standby(int number, String value) {
    Element pair =
        Element.of("nvpair", "id", "standby-" + number, "name", "standby", "value", value);
    ControllerTest.change(
        cluster,
        "nodes",
        Element.of("node", "id", "" + number)
            .plus(Element.of("instance_attributes", "id", "nodes-" + number).plus(pair)));
  }

  @Test
  void aNodeThatIsFencedAgainAndAgainIsHeldBackUntilItIsReleased() {
    comeAndGo(Duration.ZERO, MINUTE);
    assertFalse(attributes().containsKey("standby"), cluster.story::toString);
    comeAndGo(Duration.ZERO, MINUTE, MINUTE.multipliedBy(9));
    assertEquals("on", attributes().get("standby"));
    assertEquals("3", attributes().get("fencing-hold"));

    cluster.attributes.remove(node(2));
    cluster.formView();
    assertFalse(attributes().containsKey("standby"), "a later round holds back nobody");
  }

  @Test
  void theSchedulerIsAskedOnlyOnceItSeesThatTheNodeIsHeldBack() {
    comeAndGo(Duration.ZERO, MINUTE, MINUTE.multipliedBy(2));
    int told = cluster.story.lastIndexOf("n2's attribute standby is on");
    int asked = cluster.story.lastIndexOf("n1 asks the scheduler");
    int joined = cluster.story.lastIndexOf("n2's controller is back");
    assertTrue(joined < told && told < asked, cluster.story::toString);
    assertFalse(
        cluster.story.subList(joined, told).contains("n1 asks the scheduler"),
        cluster.story::toString);
  }

  @Test
  void theSchedulerIsAskedAlsoIfTheNodeWasHeldBackAlready() {
    cluster.attributesAreKnown = true;
    comeAndGo(Duration.ZERO, MINUTE, MINUTE.multipliedBy(2));
    cluster.fire(1, Timer.of(Timer.Kind.SCHEDULE_RETRY));
    assertTrue(
        cluster.story.lastIndexOf("n2's controller is back")
            < cluster.story.lastIndexOf("n1 asks the scheduler"),
        cluster.story::toString);
  }

  @Test
  void requestsThatOneResetHasAnsweredCountOnce() {
    comeAndGo(Duration.ZERO, Duration.ZERO, MINUTE, MINUTE);
    assertFalse(attributes().containsKey("standby"), cluster.story::toString);
  }

  @ParameterizedTest
  @CsvSource({"6,reboot", "7,off"})
  void aNodeThatKeepsReturningWithoutAControllerIsSwitchedOff(int fencings, String action) {
    cluster.scheduler =
        cib ->
            WebService.state(cib, 2, "crmd").equals("offline")
                    && WebService.state(cib, 2, "expected").equals("member")
                ? TestGraphs.graph(
                    TestGraphs.event(1, "stonith", 2, "CRM_meta_stonith_action", "reboot"))
                : TestGraphs.graph();
    cluster.killController(2);
    ImmutableList<Duration> ago =
        IntStream.range(0, fencings).mapToObj(MINUTE::multipliedBy).collect(toImmutableList());
    cluster.happen(1, new ControllerEvent.FencingsRemembered(node(2), ago));
    cluster.fire(1, Timer.of(Timer.Kind.RETURN_HOLD));
    cluster.fire(1, new Timer(Timer.Kind.RETURN_LIMIT, "n2"));
    assertTrue(cluster.story.contains("n1 has n2 fenced: " + action), cluster.story::toString);
  }

  @Test
  void fencingsOfLongAgoDoNotCount() {
    comeAndGo(Duration.ZERO, MINUTE, MINUTE.multipliedBy(11));
    assertFalse(attributes().containsKey("standby"), cluster.story::toString);
  }

  @Test
  void aNodeIsHeldBackWhateverTheOthersDo() {
    standby(1, "on");
    standby(3, "true");
    comeAndGo(Duration.ZERO, MINUTE, MINUTE.multipliedBy(2));
    assertEquals("on", attributes().get("standby"));
  }

  @Test
  void theLimitIsAnOption() {
    ControllerTest.change(
        cluster,
        "crm_config",
        Element.of("cluster_property_set", "id", "cib-bootstrap-options")
            .plus(Element.of("nvpair", "id", "o", "name", "fencing-hold-limit", "value", "0")));
    comeAndGo(Duration.ZERO, MINUTE, MINUTE.multipliedBy(2));
    assertFalse(attributes().containsKey("standby"), cluster.story::toString);
  }
}
