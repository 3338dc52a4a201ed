package io.systole.protocol.nodes;

import static io.systole.protocol.controller.TestCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.options.OptionValues;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The facts that pass between {@link Nodes} and the other machines. */
class NodeFactsTest {
  private static final Epoch EPOCH = new Epoch(2, node(1));
  private static final DcRound ROUND =
      new DcRound(
          EPOCH,
          true,
          ImmutableSortedSet.of(node(1), node(2), node(3)),
          ImmutableSortedSet.of(),
          ImmutableSortedMap.of(node(2), task("off"), node(3), task("on")),
          false);
  private static final NodesState DC = NodesState.INITIAL.with(Optional.of(ROUND));

  @ParameterizedTest
  @CsvSource({"6, false", "7, true"})
  void aNodeStaysOffAfterMoreThanTwiceTheLimit(int fencings, boolean off) {
    View view = new View(new ViewId(1, node(1)), ROUND.members(), ROUND.working(), 2, true);
    FencingPolicy policy = FencingPolicy.of(OptionValues.of(Map.of("fencing-hold-limit", "3")));
    NodeTracker tracker = NodeTracker.NONE.withRecent(ImmutableSortedMap.of(node(2), fencings));

    assertEquals(
        off,
        FlappingNodes.mustStayOff(
            tracker, node(2), new FencingContext(Optional.of(view), EPOCH, true, policy)));
  }

  @ParameterizedTest
  @CsvSource({"reboot, reboot", "off, off", "poweroff, off"})
  void anUnplannedFencingHasTheClustersAction(String option, String action) {
    assertEquals(
        action, FencingPolicy.of(OptionValues.of(Map.of("fencing-action", option))).action());
  }

  @Test
  void fencingsCountOnceWithinThePeriod() {
    List<Duration> ago = Stream.of(1, 1, 5, 6).map(Duration::ofMinutes).toList();

    assertEquals(
        new NodesEvent.FencingsCounted(node(2), 2),
        NodesEvent.FencingsCounted.within(node(2), ago, Duration.ofMinutes(5)));
  }

  @Test
  void onlyAFencingKeepsOrdersFromAMember() {
    assertEquals(Set.of(node(1), node(3)), ROUND.working());
  }

  @Test
  void anOrderMayWaitForAMemberOrForAMissingController() {
    NodesState awaiting = DC.with(NodeTracker.NONE.awaiting(node(4)));

    assertTrue(DC.mayTakeOrders(node(2)));
    assertFalse(DC.mayTakeOrders(node(4)));
    assertTrue(awaiting.mayTakeOrders(node(4)));
  }

  @Test
  void correctedDevicesBeginWithShortPauses() {
    ImmutableSortedSet<NodeName> alone = ImmutableSortedSet.of(node(1));
    View view = new View(new ViewId(1, node(1)), alone, alone, 1, true);
    FencingContext situation =
        new FencingContext(Optional.of(view), EPOCH, true, FencingPolicy.of(OptionValues.NONE));
    NodesEvent corrected =
        new NodesEvent.DevicesCorrected(ImmutableSortedSet.of(node(4)), true, situation);

    NodesState after =
        new Nodes(node(1))
            .step(DC.with(NodeTracker.NONE.fencingFailed(node(4))), corrected)
            .state();

    assertEquals(Map.of(), after.tracker().fencingFailures());
  }

  @Test
  void aFaultNamesTheSilentDaemon() {
    ParticipationState late =
        ParticipationState.INITIAL.withLate(
            ImmutableSortedSet.of(), ImmutableSortedSet.of(LocalDaemon.CIB));

    assertEquals(Optional.of("its CIB manager does not answer"), late.daemonFault());
  }

  private static PlannedFencingInProgress task(String action) {
    return new PlannedFencingInProgress(
        1, 1, action, Duration.ZERO, Duration.ZERO, ImmutableSortedMap.of());
  }
}
