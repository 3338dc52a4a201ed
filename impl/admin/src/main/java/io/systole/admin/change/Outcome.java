package io.systole.admin.change;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.WaitForIdle;
import io.systole.admin.view.AclVisibility;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.ClusterOptions;
import io.systole.scheduler.health.ClusterHealth;
import io.systole.scheduler.health.HealthState;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * The state of the services that a change concerns, once the cluster is idle.
 *
 * @param failures the failed operations of the services, one line each
 * @param missed the goals of the action that the cluster has not reached
 */
public record Outcome(
    ImmutableList<Service> services, ImmutableList<String> failures, ImmutableList<String> missed) {

  /** How long a command waits unless it is given a time. */
  public static final Duration DEFAULT_LIMIT = Duration.ofMinutes(10);

  private static final Duration LAST_LOOK = Duration.ofSeconds(5);

  /**
   * A top-level resource.
   *
   * @param asWanted whether the resource works, or is stopped on request
   * @param nodes the nodes on which any part of the resource is active
   */
  public record Service(String id, boolean asWanted, ImmutableList<String> nodes) {

    private Service shown(AclVisibility visibility) {
      return new Service(
          id,
          asWanted,
          nodes.stream()
              .map(node -> visibility.showsState(id) ? visibility.name(node) : AclVisibility.HIDDEN)
              .distinct()
              .collect(toImmutableList()));
    }
  }

  /**
   * Waits until the cluster has formed and is idle. Also gives agents time to set promotion scores,
   * so that a promotion can follow.
   */
  public static Outcome await(Session session, SuccessCriteria expectation, Duration limit)
      throws AdminException {
    Stopwatch spent = Stopwatch.createStarted();
    Element cib = session.await(new WaitForIdle.Idle(Outcome::hasFormed, limit));
    List<AwaitedPromotion> awaited = AwaitedPromotion.in(Services.present(cib), expectation);
    while (!awaited.isEmpty()) {
      List<AwaitedPromotion> before = awaited;
      before.forEach(one ->
          session.progress("Waiting for the agent of " + one.id() + " to give a promotion score"));
      Duration patience =
          before.stream()
              .map(AwaitedPromotion::patience)
              .max(Comparator.naturalOrder())
              .orElseThrow();
      try {
        cib =
            session.await(
                new WaitForIdle.Idle(
                    now -> !AwaitedPromotion.in(Services.present(now), expectation).equals(before),
                    Comparators.min(patience, limit.minus(spent.elapsed()))));
        awaited = AwaitedPromotion.in(Services.present(cib), expectation);
      } catch (AdminException e) {
        if (e.kind() != AdminException.Kind.TIMEOUT) {
          throw e;
        }
        // No promotion score came in time. A promotion may still be running, so wait for idle.
        cib =
            session.await(
                new WaitForIdle.Idle(
                    Outcome::hasFormed, Comparators.max(LAST_LOOK, limit.minus(spent.elapsed()))));
        awaited = List.of();
      }
    }
    return session.cib().ask(new Reached(expectation), cib);
  }

  /** Whether any node is online. Also true if access lists might hide the nodes from the user. */
  static boolean hasFormed(Element cib) {
    return !cib.has("validate-with")
        || ClusterOptions.withoutRules(cib).flag(ClusterOption.ENABLE_ACL)
        || Services.present(cib).nodes().stream().anyMatch(Node::online);
  }

  public static Outcome of(ClusterState cluster, SuccessCriteria expectation) {
    return of(cluster, expectation, AclVisibility.of(cluster.cib(), cluster.cib()));
  }

  /** Judges a cluster by the success criteria, and omits the parts that the user may not see. */
  public static Outcome of(
      ClusterState cluster, SuccessCriteria expectation, AclVisibility visibility) {
    Set<String> concerned = expectation.resources();
    Set<Resource> tops =
        cluster.resources().stream()
            .filter(one ->
                !one.orphan()
                    && visibility.shows(one.id())
                    && (concerned.contains(one.id()) || concerned.contains(one.configId())))
            .map(Resource::outermost)
            .collect(ImmutableSet.toImmutableSet());
    ClusterHealth health = new ClusterHealth(cluster);
    boolean stops =
        expectation.goals().stream().anyMatch(goal -> goal.kind() == GoalState.Kind.STOPPED);
    return new Outcome(
        tops.stream()
            .map(top -> service(cluster, top, health.state(top.id()), stops).shown(visibility))
            .collect(ImmutableList.toImmutableList()),
        cluster.failedOperations().stream()
            .filter(failed -> tops.contains(failed.resource().outermost()))
            .filter(failed -> visibility.showsState(failed.resource().id()))
            .map(ClusterStatus.Failure.reader(cluster))
            .map(ClusterStatus.Failure::text)
            .collect(ImmutableList.toImmutableList()),
        GoalState.missed(GoalState.visible(expectation.goals(), visibility), cluster));
  }

  public record Reached(SuccessCriteria expectation) implements CibQuestion<Outcome> {
    @Override
    public Class<Outcome> result() {
      return Outcome.class;
    }

    @Override
    public Outcome answer(CibWithAclUser view) {
      return Outcome.of(Services.present(view.whole()), expectation, view.visibility());
    }
  }

  /**
   * Describes a service after a command, and judges whether its state is as wanted. A clone with
   * too few instances passes if a ban or an offline node is the cause, but not if a failure is.
   *
   * @param stops whether the command stops a resource. Dependents stop too, so a service then
   *     passes even if it is down or has too few instances
   */
  private static Service service(
      ClusterState cluster, Resource top, HealthState state, boolean stops) {
    boolean failed =
        cluster.failedOperations().stream()
            .anyMatch(one ->
                one.resource().outermost().equals(top)
                    && !ActivePrimitives.places(cluster, one.resource().configId())
                        .contains(one.node().name()));
    boolean asWanted =
        switch (state) {
          case HEALTHY, STOPPED, NO_TICKET -> true;
          case TOO_FEW -> stops || !failed;
          case DOWN -> stops;
          case TOO_MANY, UNWANTED, UNKNOWN -> false;
        };
    return new Service(
        top.id(), asWanted, ImmutableList.copyOf(ActivePrimitives.places(cluster, top.id())));
  }

  public boolean isAsWanted() {
    return missed.isEmpty() && services.stream().allMatch(Service::asWanted);
  }
}
