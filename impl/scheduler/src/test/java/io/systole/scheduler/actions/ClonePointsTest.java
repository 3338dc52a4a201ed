package io.systole.scheduler.actions;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which points in time of a clone are needed before any ordering is followed. */
class ClonePointsTest {

  private static List<String> needed(CibBuilder cib) {
    return cib.to(Plans::explained).ordered().actions().table().all().stream()
        .filter(action -> action.key().startsWith("c_") && !action.optional())
        .map(Action::operation)
        .toList();
  }

  private static CibBuilder cluster() {
    return nodes("m", "n").resources(cloned("c", primitive("a"), "promotable=true"));
  }

  @Test
  void theyFollowWhatTheInstancesMustDo() {
    assertEquals(List.of("start", "running"), needed(cluster()));
    assertEquals(
        List.of("promote", "promoted"),
        needed(cluster().to(Plans::running).status("m", "master-a", "5")));
    assertEquals(
        List.of("stop", "stopped", "demote", "demoted"),
        needed(
            cluster()
                .status("m", "master-a", "5")
                .to(Plans::running)
                .set("c", "target-role=Stopped")));
  }

  @Test
  void aStopOnALostNodeCannotBeDoneAndDoesNotCount() {
    assertEquals(List.of(), needed(cluster().fencing().to(Plans::running).lost("n")));
  }
}
