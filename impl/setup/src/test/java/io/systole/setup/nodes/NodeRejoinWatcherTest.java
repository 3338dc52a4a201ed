package io.systole.setup.nodes;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.xml.Element;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A node is back only after it was away. */
final class NodeRejoinWatcherTest {

  private final NodeRejoinWatcher watch = new NodeRejoinWatcher("n2");

  @Test
  void nodeThatHasNotLeftIsNotBack() {
    watch.seen(cib("member", "online"));
    assertFalse(watch.await(Duration.ZERO));
  }

  @Test
  void nodeThatIsAMemberAgainIsBack() {
    watch.seen(cib("member", "online"));
    watch.seen(cib("down", "offline"));
    assertFalse(watch.await(Duration.ZERO));
    watch.seen(cib("member", "online"));
    assertTrue(watch.await(Duration.ZERO));
  }

  private static Element cib(String join, String controller) {
    return Element.of("cib")
        .plus(
            Element.of("status")
                .plus(Element.of("node_state", "uname", "n2", "join", join, "crmd", controller)));
  }
}
