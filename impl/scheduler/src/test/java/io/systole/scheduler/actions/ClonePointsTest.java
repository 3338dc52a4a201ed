package io.systole.scheduler.actions;

import static io.systole.scheduler.TinyCib.cloned;
import static io.systole.scheduler.TinyCib.nodes;
import static io.systole.scheduler.TinyCib.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.TinyCib;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which points in time of a clone are needed before any ordering is followed. */
class ClonePointsTest {

  private static List<String> needed(TinyCib cib) {
    return cib.explained().ordered().actions().table().all().stream()
        .filter(action -> action.key().startsWith("c_") && !action.optional())
        .map(Action::task)
        .toList();
  }

  private static TinyCib cluster() {
    return nodes("m", "n").resources(cloned("c", primitive("a"), "promotable=true"));
  }

  @Test
  void theyFollowWhatTheInstancesMustDo() {
    assertEquals(List.of("start", "running"), needed(cluster()));
    assertEquals(
        List.of("promote", "promoted"), needed(cluster().running().status("m", "master-a", "5")));
    assertEquals(
        List.of("stop", "stopped", "demote", "demoted"),
        needed(cluster().status("m", "master-a", "5").running().set("c", "target-role=Stopped")));
  }

  @Test
  void aStopOnALostNodeCannotBeDoneAndDoesNotCount() {
    assertEquals(List.of(), needed(cluster().fencing().running().lost("n")));
  }
}
