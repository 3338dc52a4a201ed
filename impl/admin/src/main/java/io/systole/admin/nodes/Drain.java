package io.systole.admin.nodes;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.Session;
import io.systole.admin.change.Action;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.change.Changes;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.failover.QuorumAfterNodeLoss;
import io.systole.admin.plan.PlanPreview;
import io.systole.admin.plan.Step;
import io.systole.admin.plan.TransitionSequence;
import io.systole.admin.status.WaitForIdle;
import io.systole.admin.store.StoreReplicaWaiter;
import io.systole.admin.view.AclVisibility;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.scheduler.simulate.PlanDifference;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Takes a node out of service and puts it back. Each call opens a new connection, because the local
 * daemons may have restarted.
 */
public record Drain(Session session, String node, Duration limit) {
  public static final Duration DEFAULT_LIMIT = Duration.ofMinutes(10);

  /** The moves that taking the node down causes, and the reasons why it must stay up. */
  public record Outlook(List<String> moves, List<String> obstacles) {}

  public Outlook outlook() throws AdminException {
    Element cib = session.clusterCib();
    return withQuorum(
        session.cib().ask(new Drained(node), cib),
        lossOfQuorum(Services.present(cib), node, QuorumAfterNodeLoss.of(session.configuration())));
  }

  static Outlook withQuorum(Outlook services, Optional<String> loss) {
    return new Outlook(
        services.moves(), Stream.concat(loss.stream(), services.obstacles().stream()).toList());
  }

  /** How a drain would affect the services, without the names that the user may not see. */
  public static Outlook ofServices(CibWithAclUser view, String node) throws AdminException {
    AclVisibility visibility = view.visibility();
    String _ = CibFragments.knownNode(visibility.seen(), node);
    Element cib = view.whole();
    ClusterState now = Services.present(cib);
    Element drained = NodeActions.withAttribute(cib, node, NodeActions.STANDBY, "true");
    TransitionSequence course = TransitionSequence.of(drained, now.now(), Origin.LIVE);
    ClusterState then = course.rest();
    List<String> obstacles = new ArrayList<>();

    now.nodes().stream()
        .filter(Node::unclean)
        .forEach(lost -> obstacles.add(lost.name() + " has to be fenced first"));
    Services.lost(Services.present(PlanForecast.afterwards(cib, now.now())), then)
        .forEach(id -> obstacles.add(id + " would run nowhere; see: systole why " + id));
    held(then, node).forEach(id -> obstacles.add(id + " would stay: it is unmanaged or blocked"));
    return new Outlook(
        course.plans().stream()
            .flatMap(
                plan -> PlanDifference.lines(plan, one -> visibility.showsState(one.id())).stream())
            .map(visibility::text)
            .distinct()
            .toList(),
        obstacles.stream().map(visibility::text).distinct().toList());
  }

  static Optional<String> lossOfQuorum(ClusterState now, String node, QuorumAfterNodeLoss quorum) {
    try {
      return quorum.loss(now, node).map(why -> "the other nodes would have no quorum: " + why);
    } catch (AdminException e) {
      return Optional.of("the votes that Corosync counts are unknown: " + e.getMessage());
    }
  }

  /** Begins or ends a temporary drain. The node's standby lasts only as long as the session. */
  public void setForSession(boolean drained, boolean force) throws AdminException {
    Action<String> edit =
        drained ? NodeActions.holdInStandby(node) : NodeActions.releaseFromStandby(node);
    Action<String> awaited =
        target ->
            !drained && NodeActions.isInStandby(target.cib(), node)
                ? edit.perform(target)
                : around(edit, drained, force, _ -> {}).perform(target);
    var _ = Changes.apply(session, awaited, Instant.now(), _ -> {});
  }

  /**
   * Begins or ends the node's standby, and waits for the resources to move. Fails if a service has
   * stopped working. An unsafe drain is refused unless it is forced.
   *
   * @param shown receives the consequences before a drain begins
   */
  public Action<String> action(boolean drained, boolean force, Consumer<Outlook> shown) {
    return around(NodeActions.set(node, NodeActions.STANDBY, drained), drained, force, shown);
  }

  public record Drained(String node) implements CibQuestion<Outlook> {
    @Override
    public Class<Outlook> result() {
      return Outlook.class;
    }

    @Override
    public Outlook answer(CibWithAclUser view) throws AdminException {
      return Drain.ofServices(view, node);
    }
  }

  private Action<String> around(
      Action<String> edit, boolean drained, boolean force, Consumer<Outlook> shown) {
    return target -> {
      if (drained && target.access().isLive()) {
        requireSafe(force, shown);
        if (session.configuration().coordination().isPresent()) {
          target.call(() -> {
            awaitReplicas(force);
            // Another node may have left while we waited for the application store, so check again.
            requireSafe(force, _ -> {});
          });
        }
      }
      String name = edit.perform(target);
      Set<String> ending = drained ? Set.of() : ending(target);
      target.call(() -> awaitMoves(target.cib(), ending, drained, force));
      return name;
    };
  }

  public void requireSafe(boolean force, Consumer<Outlook> shown) throws AdminException {
    Outlook outlook = outlook();
    shown.accept(outlook);
    if (!outlook.obstacles().isEmpty() && !force) {
      throw new AdminException(
          Kind.UNSAFE,
          node + " must not go down now: " + String.join("; ", outlook.obstacles()),
          "Nothing was changed. --force drains it nevertheless.");
    }
  }

  /** The services that the plan stops or demotes, even in part. Their outage is no error. */
  private static Set<String> ending(ActionWorkingCopy target) throws AdminException {
    PlanPreview plan = target.plan();
    Set<String> primitives =
        Stream.concat(plan.caused().stream(), plan.dueAnyway().stream())
            .filter(step -> step.kind() == Step.Kind.STOP || step.losesPromotion())
            .map(step -> ActivePrimitives.configuredId(step.resource()))
            .collect(toImmutableSet());
    return Services.present(target.cib()).resources().stream()
        .filter(one -> primitives.contains(one.configId()))
        .map(one -> one.outermost().id())
        .collect(toImmutableSet());
  }

  private void awaitMoves(Element cib, Set<String> ending, boolean drained, boolean force)
      throws AdminException {
    // Wait until the node has entered or left standby. A drain also ends if the node goes offline.
    // Leaving standby also ends if a failure keeps the node in standby.
    ClusterState after =
        await(state ->
            state.standby() == drained || (drained ? !state.online() : state.standbyOnFail()));
    List<String> troubled = new ArrayList<>(Services.lost(Services.present(cib), after));
    troubled.removeAll(ending);
    troubled.addAll(drained ? held(after, node) : List.of());
    if (!troubled.isEmpty() && !force) {
      throw new AdminException(
          Kind.ERROR,
          String.join(", ", troubled) + " did not move as planned",
          "See: systole why " + troubled.getFirst());
    }
  }

  /** Waits until the store for applications can do without the node. */
  public void awaitReplicas(boolean force) throws AdminException {
    List<String> online =
        Services.present(session.clusterCib()).nodes().stream()
            .filter(Node::online)
            .map(Node::name)
            .toList();
    new StoreReplicaWaiter(session, limit).untilSpared(node, online, force);
  }

  public ClusterState await(Predicate<Node> wanted) throws AdminException {
    return Services.present(
        session.await(
            new WaitForIdle.Idle(
                cib ->
                    Optional.ofNullable(Services.present(cib).node(node))
                        .filter(wanted)
                        .isPresent(),
                limit)));
  }

  private static List<String> held(ClusterState cluster, String node) {
    return Optional.ofNullable(cluster.node(node)).stream()
        .flatMap(known -> known.running().stream())
        .map(Resource::id)
        .toList();
  }
}
