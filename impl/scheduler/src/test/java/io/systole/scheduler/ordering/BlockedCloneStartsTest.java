package io.systole.scheduler.ordering;

import static io.systole.scheduler.Constraints.at;
import static io.systole.scheduler.Constraints.ban;
import static io.systole.scheduler.Constraints.order;
import static io.systole.scheduler.TinyCib.cloned;
import static io.systole.scheduler.TinyCib.group;
import static io.systole.scheduler.TinyCib.nodes;
import static io.systole.scheduler.TinyCib.primitive;
import static io.systole.scheduler.TinyCib.watched;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.TinyCib;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The clone {@code q} follows {@code p}, which may not run on n: its instance there never starts.
 */
class BlockedCloneStartsTest {

  private static TinyCib stuck() {
    return nodes("m", "n")
        .resources(cloned("p", primitive("a")), cloned("q", primitive("b"), "interleave=true"))
        .constraints(ban("p", "n"), order("p", "q"));
  }

  private static TinyCib followedBy(String resource) {
    return stuck().resources(resource).constraints(order("q", "z"));
  }

  static List<String> followers() {
    return List.of(
        watched("z"),
        group("z", watched("c"), watched("d")),
        cloned("z", watched("c")),
        cloned("z", watched("c"), "interleave=true"));
  }

  @ParameterizedTest
  @MethodSource("followers")
  void whatFollowsTheCloneIsLeftAlone(String follower) {
    assertEquals(List.of(), followedBy(follower).running().plan().work());
    assertEquals(List.of(), followedBy(follower).set("q", "notify=true").running().plan().work());
  }

  @Test
  void itIsRestartedWithTheInstanceThatRuns() {
    TinyCib cib = followedBy(primitive("z")).constraints(at("z", "m")).running();

    assertEquals(
        List.of("b_start_0 m", "b_stop_0 m", "z_start_0 m", "z_stop_0 m"),
        cib.parameter("b", "p=1").plan().work());
  }

  @Test
  void itStopsIfNoInstanceRuns() {
    TinyCib cib =
        followedBy(primitive("z"))
            .resources(primitive("off", "target-role=Stopped"))
            .constraints(order("off", "q"))
            .ran("m", "a", "start=0")
            .ran("m", "z", "start=0");

    assertEquals(List.of("z_stop_0 m"), cib.plan().work());
  }

  @Test
  void aPairedInstanceStopsWhereItsPartnerCannotStart() {
    TinyCib cib =
        stuck()
            .resources(cloned("z", primitive("c"), "interleave=true"))
            .running()
            .constraints(order("q", "z"));

    assertEquals(List.of("c_stop_0 n"), cib.plan().work());
  }

  @Test
  void aSparedCloneSparesWhatFollowsIt() {
    TinyCib cib =
        followedBy(primitive("z"))
            .resources(cloned("r", primitive("c"), "interleave=true"), primitive("y"))
            .constraints(order("p", "r"), order("z", "r"), order("r", "y"));

    assertEquals(List.of(), cib.running().plan().work());
  }
}
