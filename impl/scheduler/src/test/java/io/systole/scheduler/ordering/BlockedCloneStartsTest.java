package io.systole.scheduler.ordering;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.ban;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static io.systole.testing.cibs.Resources.watched;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The clone {@code q} follows {@code p}, which may not run on n: its instance there never starts.
 */
class BlockedCloneStartsTest {

  private static CibBuilder stuck() {
    return nodes("m", "n")
        .resources(cloned("p", primitive("a")), cloned("q", primitive("b"), "interleave=true"))
        .constraints(ban("p", "n"), order("p", "q"));
  }

  private static CibBuilder followedBy(String resource) {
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
    assertEquals(List.of(), followedBy(follower).to(Plans::running).to(Plans::graph).work());
    assertEquals(
        List.of(),
        followedBy(follower).set("q", "notify=true").to(Plans::running).to(Plans::graph).work());
  }

  @Test
  void itIsRestartedWithTheInstanceThatRuns() {
    CibBuilder cib = followedBy(primitive("z")).constraints(at("z", "m")).to(Plans::running);

    assertEquals(
        List.of("b_start_0 m", "b_stop_0 m", "z_start_0 m", "z_stop_0 m"),
        cib.parameter("b", "p=1").to(Plans::graph).work());
  }

  @Test
  void itStopsIfNoInstanceRuns() {
    CibBuilder cib =
        followedBy(primitive("z"))
            .resources(primitive("off", "target-role=Stopped"))
            .constraints(order("off", "q"))
            .ran("m", "a", "start=0")
            .ran("m", "z", "start=0");

    assertEquals(List.of("z_stop_0 m"), cib.to(Plans::graph).work());
  }

  @Test
  void aPairedInstanceStopsWhereItsPartnerCannotStart() {
    CibBuilder cib =
        stuck()
            .resources(cloned("z", primitive("c"), "interleave=true"))
            .to(Plans::running)
            .constraints(order("q", "z"));

    assertEquals(List.of("c_stop_0 n"), cib.to(Plans::graph).work());
  }

  @Test
  void aSparedCloneSparesWhatFollowsIt() {
    CibBuilder cib =
        followedBy(primitive("z"))
            .resources(cloned("r", primitive("c"), "interleave=true"), primitive("y"))
            .constraints(order("p", "r"), order("z", "r"), order("r", "y"));

    assertEquals(List.of(), cib.to(Plans::running).to(Plans::graph).work());
  }
}
