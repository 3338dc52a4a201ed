package io.systole.scheduler.ordering;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.monitored;
import static io.systole.testing.cibs.Resources.primitive;
import static io.systole.testing.cibs.Resources.watched;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.kernel.Task;
import io.systole.scheduler.Plans;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Role;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests each part of the phase alone. In a whole plan their effects often overlap. */
class SingleStepsTest {

  @Test
  void aCollectiveHasTheGreatestRoleOfItsParts() {
    Unlinked plan =
        Unlinked.of(
            nodes("m", "n")
                .resources(cloned("c", primitive("a"), "promotable=true"))
                .ran("m", "a", "start=0 promote=0")
                .ran("n", "a", "start=0"));

    assertEquals(Role.PROMOTED, plan.graph().greatestRole(plan.resource("c")));
  }

  @ParameterizedTest
  @CsvSource({"a_start_0 n, required a start", "b_start_0 n, ''"})
  void aPointInTimeIsNeededForWhatIsNeeded(String first, String reason) {
    Unlinked plan =
        Unlinked.of(nodes("n").resources(primitive("a"), primitive("b")).ran("n", "b", "start=0"));
    Action before = plan.action(first);
    Node node = Objects.requireNonNull(before.node());
    Action point = plan.graph().add(Action.Name.point("p", "p"), node, Map.of(), 0);
    plan.graph().link(before, point, Ordering.bits(OrderingRelation.FIRST_IMPLIES_THEN));

    new ActionFlagPropagation(plan.graph()).run();

    assertEquals(!reason.isEmpty(), plan.needed("p n"));
    assertEquals(reason, plan.graph().reasons.of(point).text());
  }

  @Test
  void aLinkThatImpliesOnOneNodeKeepsItsOtherRelations() {
    Unlinked plan = Unlinked.of(nodes("n").resources(primitive("a"), primitive("b")));
    Action then = plan.action("b_start_0 n");
    int asked =
        Ordering.bits(
            OrderingRelation.FIRST_IMPLIES_SAME_NODE_THEN, OrderingRelation.IF_ON_SAME_NODE);
    plan.graph().link(plan.action("a_start_0 n"), then, asked);

    new ActionFlagPropagation(plan.graph()).run();

    assertEquals(
        Ordering.bits(OrderingRelation.FIRST_IMPLIES_THEN, OrderingRelation.IF_ON_SAME_NODE),
        plan.graph().before(then).getFirst().flags());
  }

  @Test
  void whatIsWithdrawnIsWatchedOnlyWhereItIsStopped() {
    String resource = monitored(watched("a"), "interval=7s", "role=Stopped");
    Unlinked plan = Unlinked.of(nodes("m", "n").resources(resource).ran("m", "a", "start=0"));

    new ActionFlagPropagation(plan.graph()).withdraw(plan.resource("a"));

    assertTrue(plan.needed("a_stop_0 m"));
    assertFalse(plan.possible("a_start_0 m"));
    assertFalse(plan.possible("a_monitor_10000 m"));
    assertTrue(plan.possible("a_monitor_7000 n"));
  }

  @Test
  void aGroupWithoutMembersStandsInNobodysWay() {
    Unlinked plan = Unlinked.of(nodes("n").resources(group("g")));

    assertEquals(
        Flags.OPTIONAL | Flags.RUNNABLE | Flags.PSEUDO,
        new CollectiveActions(plan.graph()).flags(plan.action("g_running_0"), null));
  }

  @Test
  void nothingCanAskForWhatWasCancelled() {
    Unlinked plan = Unlinked.of(nodes("n").resources(primitive("a")));
    Flags flags = plan.graph().flags;
    Action probe = plan.action("a_monitor_0 n");
    Action start = plan.action("a_start_0 n");
    flags.cancel(probe);

    assertFalse(flags.clear(probe, Flags.OPTIONAL));
    new ActionFlagUpdater(plan.graph())
        .apply(OrderingRelation.FIRST_IMPLIES_THEN, start, probe, flags.of(start), flags.of(probe));

    assertFalse(plan.needed("a_monitor_0 n"));
    assertTrue(flags.clear(probe, Flags.RUNNABLE));
  }

  @Test
  void aStopThatAnOrderAskedForIsAnnounced() {
    Unlinked plan =
        Unlinked.of(
            nodes("n").resources(cloned("c", primitive("a"), "notify=true")).to(Plans::running));
    plan.graph().flags.clear(plan.action("a:0_stop_0 n"), Flags.OPTIONAL);

    new Notifications(plan.graph()).add();

    assertTrue(plan.needed("c_pre_notify_stop_0"));
    assertFalse(plan.needed("c_pre_notify_start_0"));
  }

  /** Only its members know that a group runs on a lost node, if nobody manages it. */
  @Test
  void aGroupOnALostNodeHasItsPartnerThere() {
    Unlinked plan =
        Unlinked.of(
            nodes("m", "n")
                .fencing()
                .resources(
                    cloned("p", primitive("a")),
                    cloned("q", group("g", primitive("b")), "is-managed=false"))
                .ran("m", "a", "start=0")
                .ran("n", "a", "start=0")
                .ran("n", "b", "start=0")
                .lost("n"));
    PerNodeCloneOrdering interleaving =
        new PerNodeCloneOrdering(plan.graph(), new ActionFlagPropagation(plan.graph()));

    assertSame(
        plan.resource("a:1"),
        interleaving.compatible(plan.resource("g:0"), plan.resource("p"), true));
  }

  @ParameterizedTest
  @CsvSource({"monitor=7, true", "start=0, false"})
  void aOneWayOrderHoldsUpOnlyAStopThatIsNotDone(String history, boolean possible) {
    Unlinked plan =
        Unlinked.of(
            nodes("n")
                .resources(primitive("a"), group("g", primitive("b")))
                .ran("n", "b", history));
    Action first = plan.action("a_start_0 n");
    Action stop = plan.action("g_stop_0");
    Flags flags = plan.graph().flags;
    flags.clear(first, Flags.RUNNABLE);

    new ActionFlagUpdater(plan.graph())
        .apply(OrderingRelation.ASYMMETRIC, first, stop, flags.of(first), flags.of(stop));

    assertEquals(possible, plan.possible("g_stop_0"));
  }

  @Test
  void aCauseIsToldOnlyIfItChangedSomething() {
    Unlinked plan = Unlinked.of(nodes("n").resources(primitive("a"), primitive("b")));
    Action cause = plan.action("a_start_0 n");
    Action probe = plan.action("b_monitor_0 n");
    ActionReasons reasons = plan.graph().reasons;

    reasons.clearFlag(probe, Flags.OPTIONAL, cause);
    assertEquals("", reasons.of(probe).text());

    reasons.clearFlag(probe, Flags.RUNNABLE, cause);
    assertEquals("unrunnable a start", reasons.of(probe).text());
  }

  @ParameterizedTest
  @CsvSource({"false, true, true", "true, true, true", "true, false, false", "false, false, false"})
  void theCloneThatWaitsSaysWhetherStartsArePaired(boolean first, boolean then, boolean paired) {
    Unlinked plan =
        Unlinked.of(
            nodes("n")
                .resources(
                    cloned("p", primitive("a"), "interleave=" + first),
                    cloned("q", primitive("b"), "interleave=" + then)));

    assertEquals(paired, PerNodeCloneOrdering.pairsStarts(plan.resource("p"), plan.resource("q")));
  }

  @Test
  void aRoundOfNotificationsThatIsNotNeededTellsNobody() {
    Unlinked plan =
        Unlinked.of(
            nodes("n").resources(cloned("c", primitive("a"), "notify=true")).to(Plans::running));

    new Notifications(plan.graph()).add();

    assertEquals(
        List.of(),
        plan.graph().all().stream()
            .filter(
                action -> action.is(Task.NOTIFY) && !plan.graph().flags.has(action, Flags.OPTIONAL))
            .toList());
  }
}
