package io.systole.scheduler.state;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which instance of an anonymous clone a history is laid to. */
class HistoryToResourceMatcherTest {

  private static final String STARTED = "start=0";

  @Test
  void anInstanceThatIsNotActiveStaysFreeForTheNextNode() {
    CibBuilder cib =
        clone(primitive("a"))
            .ran("m", "a", "monitor=7")
            .ran("n", "a", STARTED)
            .ran("o", "a", STARTED);

    assertEquals(List.of("a:0 n", "a:1 o"), active(cib));
  }

  @Test
  void theMembersOnOneNodeAreOneInstance() {
    CibBuilder cib = clone(group("g", primitive("a"), primitive("b")));
    List.of("m", "n").forEach(node -> cib.ran(node, "a", STARTED).ran(node, "b", STARTED));

    assertEquals(List.of("a:0 m", "b:0 m", "a:1 n", "b:1 n"), active(cib));
  }

  @Test
  void aSecondHistoryOnOneNodeIsOfAnInstanceTooMany() {
    CibBuilder cib =
        clone(primitive("a"))
            .ran("m", "a:1", STARTED)
            .ran("m", "a:2", STARTED)
            .ran("n", "a", STARTED);

    assertEquals(List.of("a:0 m", "a:1 n", "a:3 m"), active(cib));
  }

  @Test
  void aMemberJoinsOneThatHasKeptItsNumber() {
    String service = "<primitive id='s' class='lsb' type='plain'/>";
    CibBuilder cib =
        clone(group("g", primitive("a"), service), "globally-unique=true")
            .ran("m", "a:2", STARTED)
            .ran("m", "s", STARTED);

    assertEquals(List.of("a:2 m", "s:2 m"), active(cib));
  }

  private static CibBuilder clone(String content, String... meta) {
    return nodes("m", "n", "o").resources(cloned("c", content, meta));
  }

  private static List<String> active(CibBuilder cib) {
    return ClusterState.read(cib.build(), 0).resources().stream()
        .filter(Resource::isPrimitive)
        .flatMap(
            each -> each.status().running().stream().map(node -> each.id() + " " + node.name()))
        .toList();
  }
}
