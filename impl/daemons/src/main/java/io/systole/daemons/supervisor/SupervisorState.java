package io.systole.daemons.supervisor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * The state of a supervisor.
 *
 * @param build the build that the supervisor itself runs
 * @param installed the build that would be started now, as last seen
 * @param roles the roles, in the order in which they are started
 * @param restarts one timestamp for each restart of a role in the last minute
 * @param clock the time of the last event
 * @param awake how long the supervisor has been running, in milliseconds. Pauses of the supervisor
 *     do not count, so that they cause no timeouts of roles
 * @param ending the reason for stopping the node; empty if no stop has begun
 * @param stopAt a deadline. A node that is leaving the cluster stops then, even without the DC's
 *     permission. A supervisor that has given up waits until then before it exits
 * @param leaveAsked whether the controller has been asked to leave and has not answered yet
 * @param watchdog the node's watchdog, and the facts that decide whether it is fed
 */
@RecordBuilder
@RecordBuilder.Options(buildMethodName = "state") // a component has the name "build"
public record SupervisorState(
    SupervisorLimits limits,
    String build,
    String installed,
    NodePhase phase,
    ImmutableList<SupervisedRole> roles,
    ImmutableList<Long> restarts,
    long clock,
    long awake,
    Optional<NodeStopReason> ending,
    long stopAt,
    boolean leaveAsked,
    WatchdogFeedingFacts watchdog)
    implements SupervisorStateBuilder.With {

  /** The state before the supervisor has started any role. */
  public static SupervisorState initial(
      SupervisorLimits limits, String build, Iterable<String> roleNames) {
    ImmutableList.Builder<SupervisedRole> roles = ImmutableList.builder();
    roleNames.forEach(name -> roles.add(SupervisedRole.down(name)));
    return new SupervisorState(
        limits,
        build,
        build,
        NodePhase.UP,
        roles.build(),
        ImmutableList.of(),
        0,
        0,
        Optional.empty(),
        0,
        false,
        WatchdogFeedingFacts.closed(limits.watchdogTimeout()));
  }

  public Optional<SupervisedRole> role(String name) {
    return Iterables.tryFind(roles, role -> role.name().equals(name)).toJavaUtil();
  }

  SupervisorState with(SupervisedRole changed) {
    return withRoles(
        ImmutableList.copyOf(
            Lists.transform(roles, role -> role.name().equals(changed.name()) ? changed : role)));
  }

  SupervisorState withTime(long newClock, long newAwake) {
    return withClock(newClock).withAwake(newAwake);
  }

  SupervisorState ending(NodePhase newPhase, NodeStopReason why, long newStopAt) {
    return new SupervisorState(
        limits,
        build,
        installed,
        newPhase,
        roles,
        restarts,
        clock,
        awake,
        Optional.of(why),
        newStopAt,
        false,
        watchdog);
  }

  SupervisorState with(WatchdogFeedingFacts newWatchdog) {
    return withWatchdog(newWatchdog);
  }

  /** A copy in phase UP, to start the roles again after they were stopped for an update. */
  SupervisorState again() {
    return new SupervisorState(
        limits,
        build,
        installed,
        NodePhase.UP,
        roles,
        restarts,
        clock,
        awake,
        Optional.empty(),
        0,
        false,
        watchdog.unsettled());
  }
}
