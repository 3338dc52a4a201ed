package io.systole.refinement.supervisor;

import static io.systole.refinement.supervisor.SupervisorBinding.MINUTE;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.systole.conformance.tla.Tla;
import io.systole.daemons.supervisor.SupervisorLimits;
import io.systole.daemons.supervisor.SupervisorState;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import java.util.Map;

/** {@code spec/supervisor/Supervisor.tla}, made of the supervisor's machine. */
public final class SupervisorComposition implements Composition<SupervisorWorld> {

  static final ImmutableList<String> ORDER =
      ImmutableList.of("messaging", "cib", "executor", "coordination", "controller");

  /** No answer becomes too old for this watchdog. {@code spec/watchdog} has those that do. */
  private static final long WATCHDOG_TIMEOUT = 10 * MINUTE;

  private final SupervisorLimits limits;
  private final ImmutableList<String> roles;
  private final SupervisorMoves.Incidents incidents;

  public SupervisorComposition(Bounds bounds) {
    roles = ImmutableList.copyOf(Iterables.filter(ORDER, bounds.set("Roles")::contains));
    incidents =
        new SupervisorMoves.Incidents(bounds.set("Incidents"), bounds.number("MaxIncidents"));
    limits =
        new SupervisorLimits(
            1_000,
            MINUTE,
            MINUTE,
            MINUTE,
            bounds.number("LeaveTimeout") * MINUTE,
            bounds.number("RestartsPerMinute"),
            bounds.text("HasWatchdog").equals("TRUE") ? WATCHDOG_TIMEOUT : 0,
            bounds.number("StayAway") * MINUTE);
  }

  @Override
  public SupervisorWorld initial() {
    return new SupervisorWorld(
        SupervisorBinding.canonical(
            SupervisorState.initial(limits, SupervisorBinding.BUILD, roles), 0),
        new SupervisorWorld.Host(
            ImmutableSortedMap.copyOf(Maps.toMap(roles, _ -> "none")),
            ImmutableSortedSet.of(),
            false,
            false,
            "none",
            0),
        ImmutableSet.of(),
        ImmutableSet.of());
  }

  @Override
  public Map<String, Tla> variables(SupervisorWorld world) {
    return world.variables();
  }

  @Override
  public void moves(SupervisorWorld world, Composition.Moves<SupervisorWorld> moves) {
    new SupervisorMoves(world, roles, incidents, moves).all();
  }
}
