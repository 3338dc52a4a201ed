package io.systole.daemons.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each invariant has a state that breaks it alone. */
class SupervisorInvariantsTest {

  private static final SupervisorState UP =
      SupervisorState.initial(
          new SupervisorLimits(1_000, 5_000, 9_000, 9_000, 9_000, 1, 15_000, 0),
          "b1",
          List.of("cib", "controller"));
  private static final SupervisorState STOPPING =
      UP.ending(NodePhase.STOPPING, NodeStopReason.STOP, 0);
  private static final SupervisorState ENDED = STOPPING.withPhase(NodePhase.ENDED);
  private static final SupervisedRole CIB = SupervisedRole.down("cib").starting(10, 0);
  private static final SupervisedRole CONTROLLER =
      SupervisedRole.down("controller").starting(11, 0);

  static Stream<Arguments> broken() {
    WatchdogFeedingFacts.Device armed = WatchdogFeedingFacts.Device.ARMED;
    return Stream.of(
        Arguments.of("APhaseWithAProcessHasItsId", UP.with(CIB.starting(0, 0))),
        Arguments.of("NoProcessIsWatchedTwice", UP.with(CIB).with(CONTROLLER.starting(10, 0))),
        Arguments.of(
            "AStoppingNodeStartsNothing", STOPPING.with(CIB.without(RolePhase.RESTING, 0))),
        Arguments.of(
            "RolesStopInOrder", STOPPING.with(CIB.in(RolePhase.STOPPING, 0)).with(CONTROLLER)),
        Arguments.of(
            "RolesStopInOrder", STOPPING.with(CIB.in(RolePhase.FINISHING, 0)).with(CONTROLLER)),
        Arguments.of("AnEndedNodeHasNoProcess", ENDED.with(CIB)),
        Arguments.of("ANodeThatGoesDownHasAReason", UP.withPhase(NodePhase.LEAVING)),
        Arguments.of("RestartsAreBounded", UP.withRestarts(ImmutableList.of(1L, 2L, 3L))),
        Arguments.of(
            "AnArmedWatchdogHasATimeout", UP.with(WatchdogFeedingFacts.closed(0).with(armed))),
        Arguments.of(
            "OnlyANodeThatMayHoldResourcesEndsArmed", ENDED.with(UP.watchdog().with(armed))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("broken")
  void aBrokenStateIsNamed(String invariant, SupervisorState state) {
    assertEquals(List.of(invariant), SupervisorInvariants.ALL.broken(state));
  }
}
