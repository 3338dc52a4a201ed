package io.systole.scheduler.assignment;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.with;
import static io.systole.testing.cibs.Resources.bundle;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.values.Score;
import io.systole.scheduler.Plan;
import io.systole.scheduler.Plans;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests each part of the assignment alone. In a whole plan their effects often overlap. */
class AssignmentStepsTest {

  private static Resource resource(Plan plan, String id) {
    return Objects.requireNonNull(plan.cluster().resource(id));
  }

  private static Node node(Plan plan, String name) {
    return Objects.requireNonNull(plan.cluster().node(name));
  }

  private static AssignmentBuilder unassigned(Plan plan) {
    return new AssignmentBuilder(plan.cluster(), plan.preferences(), true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "g"})
  void whatHasANodeAnswersWithItAgain(String id) {
    Plan plan = nodes("n").resources(group("g", primitive("a"))).to(Plans::explained);
    Assigner assigner = new Assigner(plan.cluster(), plan.preferences(), ImmutableSet.of(), false);
    var _ = assigner.assign();

    assertSame(node(plan, "n"), assigner.assign(resource(plan, id), null, true));
  }

  @Test
  void theBanOfAGroupIsOneOfItsMembers() {
    Plan plan = nodes("n").resources(group("g", primitive("a"))).to(Plans::explained);
    AssignmentBuilder assignment = unassigned(plan);

    assignment.banEverywhere(resource(plan, "g"));

    assertEquals(-Score.INFINITY, assignment.scores(resource(plan, "a")).get(0));
  }

  @Test
  void aGuestIsThereOnceItsMachineHasANode() {
    Plan plan = nodes("n").resources(primitive("vm", "remote-node=g")).to(Plans::explained);
    AssignmentBuilder assignment = unassigned(plan);
    assertFalse(assignment.hostAvailable(node(plan, "g")));

    assignment.assign(resource(plan, "vm"), node(plan, "n"), true, true);

    assertTrue(assignment.hostAvailable(node(plan, "g")));
  }

  @Test
  void anUnmanagedGroupOnALostNodeRunsWhereItsMemberDoes() {
    Plan plan =
        nodes("m", "n")
            .fencing()
            .resources(group("g", primitive("a", "is-managed=false")))
            .ran("n", "a", "start=0")
            .lost("n")
            .to(Plans::explained);

    assertSame(node(plan, "n"), AssignmentBuilder.current(resource(plan, "g")));
  }

  @Test
  void theInstanceOnTheNodeWithFewerComesFirst() {
    Plan plan =
        nodes("m", "n")
            .resources(cloned("c", primitive("a")))
            .to(Plans::running)
            .to(Plans::explained);
    AssignmentBuilder assignment = unassigned(plan);
    Colocations colocations = new Colocations(plan.preferences());
    InstanceRanking order =
        new InstanceRanking(assignment, colocations, new ColocationScores(assignment, colocations));
    assertTrue(order.compare(resource(plan, "a:0"), resource(plan, "a:1")) < 0);

    assignment.instancesOn(resource(plan, "c"))[node(plan, "m").index()]++;

    assertTrue(order.compare(resource(plan, "a:0"), resource(plan, "a:1")) > 0);
  }

  @Test
  void aClonesNextRoleIsTheGreatestOfItsInstances() {
    Plan plan =
        nodes("m", "n")
            .resources(cloned("c", primitive("a"), "promotable=true"))
            .status("n", "master-a", "5")
            .to(Plans::explained);

    assertEquals(Role.PROMOTED, plan.assignment().nextRole(resource(plan, "c")));
  }

  @Test
  void aMemberThatFoundNoNodeIsLoggedOnlyWithItsGroup() {
    Plan plan = nodes("n").resources(group("g", primitive("a"))).to(Plans::explained);
    Resource member = resource(plan, "a");
    ScoreLog log = new ScoreLog(plan.cluster().nodes(), true);
    log.close(member);

    log.add(Assignment.Step.PRIMITIVE, member, plan.preferences().scores(member));
    log.add(Assignment.Step.GROUP, member, plan.preferences().scores(member));

    assertEquals(
        List.of(new Assignment.ScoreLine(Assignment.Step.GROUP, "a", "n", 0)), log.lines());
  }

  @Test
  void aGroupWithoutMembersWishesWhatItsLocationsSay() {
    Plan plan =
        nodes("n").resources(group("g")).constraints(at("g", "n", "7")).to(Plans::explained);
    ColocationScores scores =
        new ColocationScores(unassigned(plan), new Colocations(plan.preferences()));

    assertEquals(7, scores.withPrimaries(resource(plan, "g")).get(0));
  }

  /** One that must stay away wants to be on m alone, which draws its primary to n. */
  @ParameterizedTest
  @CsvSource({"4, 5", "5, 0"})
  void stickinessAsGreatAsADislikeOutweighsIt(int stickiness, int drawn) {
    Plan plan =
        nodes("m", "n")
            .resources(primitive("p", "resource-stickiness=" + stickiness), primitive("d"))
            .constraints(with("d", "p", "-INFINITY"), at("d", "n", "-5"))
            .to(Plans::explained);

    assertEquals(drawn, plan.assignment().scores(resource(plan, "p")).get(node(plan, "n").index()));
  }

  @Test
  void anInstanceBeyondTheLimitMayRunNowhere() {
    Plan plan =
        nodes("m", "n")
            .resources(cloned("c", primitive("a"), "clone-max=1"))
            .ran("m", "a", "start=0")
            .ran("n", "a", "start=0")
            .to(Plans::explained);
    Scores scores = plan.assignment().scores(resource(plan, "a:1"));

    assertEquals(List.of(-Score.INFINITY, -Score.INFINITY), List.of(scores.get(0), scores.get(1)));
  }

  @Test
  void instancesGoByNumberAndContainersByName() {
    Plan plan =
        nodes("n")
            .resources(
                cloned("c", primitive("a"), "globally-unique=true", "clone-max=11"),
                bundle("b", primitive("x"), "replicas=2"))
            .to(Plans::explained);

    assertTrue(InstanceRanking.byNumber(resource(plan, "a:2"), resource(plan, "a:10")) < 0);
    assertTrue(
        InstanceRanking.byNumber(resource(plan, "b-podman-1"), resource(plan, "b-podman-0")) > 0);
  }
}
