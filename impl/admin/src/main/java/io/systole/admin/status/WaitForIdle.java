package io.systole.admin.status;

import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.LiveCib;
import io.systole.admin.access.WaitForClusterState;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.progress.RunningOperation;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.admin.view.UnreadableElementGuard;
import io.systole.cib.NodeState;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Waits until a cluster has nothing left to do. */
public final class WaitForIdle {

  /**
   * How long the CIB must be unchanged before the DC is asked whether it is idle. The CIB itself
   * does not show whether the DC is idle.
   */
  private static final Duration STILL = Duration.ofSeconds(1);

  private static final int MAX_TROUBLES = 10;

  private WaitForIdle() {}

  /**
   * Returns once all nodes have joined, and either the scheduler plans nothing or the DC reports
   * that it is idle. The DC can be idle while the scheduler still finds work, because the DC
   * postpones some plans until its next periodic recheck.
   */
  public static void await(ClusterClient cluster, Duration longest) throws AdminException {
    Element _ = until(cluster, longest, _ -> true);
  }

  /** Waits until the cluster is idle and {@code condition} holds, and returns that CIB. */
  public static Element until(ClusterClient cluster, Duration longest, Predicate<Element> condition)
      throws AdminException {
    return new Idle(condition, longest).on(cluster, _ -> {});
  }

  /** Waits until the cluster is idle and a condition holds. */
  public record Idle(Predicate<Element> condition, Duration limit) implements WaitForClusterState {
    @Override
    public Element on(ClusterClient cluster, Observer observer) throws AdminException {
      return watch(
          cluster,
          limit,
          observer,
          cib -> condition.test(cib) ? work(cluster, cib, Optional.empty()) : Work.CERTAIN);
    }
  }

  /**
   * Waits until nothing is left to do for some primitives. The operations of other resources may go
   * on.
   *
   * @param primitives the configured ids of the primitives
   */
  public record Settled(Set<String> primitives, Duration limit) implements WaitForClusterState {
    @Override
    public Element on(ClusterClient cluster, Observer observer) throws AdminException {
      return watch(cluster, limit, observer, cib -> work(cluster, cib, Optional.of(primitives)));
    }
  }

  static boolean onlyOthersAreBusy(Element cib, Set<String> primitives) {
    return RunningOperations.any(cib)
        && nobodyIsComing(cib)
        && Services.present(cib).nodes().stream().noneMatch(Node::unclean)
        && Collections.disjoint(PlanForecast.busy(cib, SavedCib.now(cib)), primitives);
  }

  private interface WorkTest {
    Work in(Element cib) throws AdminException;
  }

  private static Element watch(
      ClusterClient cluster,
      Duration longest,
      WaitForClusterState.Observer observer,
      WorkTest workLeft)
      throws AdminException {
    BlockingQueue<Optional<Element>> changes = new LinkedBlockingQueue<>();
    cluster.watchCib(cib -> changes.add(Optional.of(cib)), () -> changes.add(Optional.empty()));
    long end = System.nanoTime() + longest.toNanos();
    Optional<Element> inDoubt = Optional.empty();
    Optional<Element> last = Optional.empty();
    do {
      long left = end - System.nanoTime();
      Optional<Element> cib = latest(changes, Math.min(left, STILL.toNanos()));
      if (cib.isPresent()) {
        Work work = workLeft.in(cib.get());
        if (work == Work.NONE) {
          return cib.get();
        }
        inDoubt = cib.filter(_ -> work == Work.UNLESS_DC_RESTS);
      } else if (inDoubt.isPresent() && dcRests(cluster, inDoubt.get())) {
        return inDoubt.get();
      }
      last = cib.isPresent() ? cib : last;
      if (last.isPresent()) {
        observer.see(last.get());
      }
    } while (end - System.nanoTime() > 0);
    throw new AdminException(
        Kind.TIMEOUT,
        "the cluster has still work to do" + last.map(WaitForIdle::troubles).orElse(""),
        "See what with: systole status");
  }

  static String troubles(Element cib) {
    return Stream.concat(
            ClusterStatus.of(cib).failures().stream()
                .map(one -> "failed: " + one.text())
                .distinct(),
            RunningOperation.in(cib, Services.present(cib)).stream()
                .map(RunningOperation::sentence))
        .limit(MAX_TROUBLES)
        .map("\n  "::concat)
        .collect(Collectors.joining());
  }

  public static boolean isIdle(ClusterClient cluster, Element cib) throws AdminException {
    Work work = work(cluster, cib, Optional.empty());
    return work == Work.NONE || (work == Work.UNLESS_DC_RESTS && dcRests(cluster, cib));
  }

  private static Optional<Element> latest(BlockingQueue<Optional<Element>> changes, long nanos)
      throws AdminException {
    try {
      Optional<Element> next = changes.poll(nanos, TimeUnit.NANOSECONDS);
      if (next == null) {
        return Optional.empty();
      }
      for (var newer = changes.poll(); newer != null; newer = changes.poll()) {
        next = newer;
      }
      if (next.isEmpty()) {
        throw new AdminException(
            Kind.DISCONNECTED, "the CIB manager of this node has gone", "Try again.");
      }
      return next;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AdminException(Kind.ERROR, "interrupted", "");
    }
  }

  /** Whether a cluster has work left. For {@code UNLESS_DC_RESTS}, only the DC can decide. */
  public enum Work {
    NONE,
    UNLESS_DC_RESTS,
    CERTAIN
  }

  /**
   * Judges from a CIB and its transition graph whether the cluster has work left. Pseudo actions
   * are not work, because they change nothing. A planned node shutdown is always work, because the
   * DC can be idle while the node is still shutting down.
   */
  static Work work(Element cib, Element graph) {
    if (!nobodyIsComing(cib) || graph.descendants().anyMatch(action -> action.is("crm_event"))) {
      return Work.CERTAIN;
    }
    return RunningOperations.any(cib) || graph.descendants().anyMatch(action -> action.is("rsc_op"))
        ? Work.UNLESS_DC_RESTS
        : Work.NONE;
  }

  /** Whether the cluster has work left, according to a plan that is computed in this process. */
  public static Work work(Element cib, Optional<Set<String>> primitives) {
    return primitives.filter(ids -> onlyOthersAreBusy(cib, ids)).isPresent()
        ? Work.NONE
        : work(
            cib,
            Plan.of(InMemoryCibUpgrade.of(cib), SavedCib.now(cib), Origin.LIVE).graph().toXml());
  }

  /**
   * Judges whether the cluster has work left. For a user with access lists, the CIB manager answers
   * from its own CIB. If {@code cib} is outdated by then, this method assumes that work is left.
   */
  private static Work work(ClusterClient cluster, Element cib, Optional<Set<String>> primitives)
      throws AdminException {
    Optional<Work> whole = LiveCib.askIfRestricted(cluster, "", new WorkLeft(primitives));
    if (whole.isPresent()) {
      return cib.equals(cluster.query("")) ? whole.get() : Work.CERTAIN;
    }
    return primitives.filter(ids -> onlyOthersAreBusy(cib, ids)).isPresent()
        ? Work.NONE
        : work(cib, cluster.schedule(cib));
  }

  /** Whether the DC reports that it is idle, and has exactly the version of {@code cib}. */
  private static boolean dcRests(ClusterClient cluster, Element cib) {
    try {
      String dc = cluster.controllerState().attribute("dc", "");
      Element question =
          Element.of("ask-nodes").plus(Element.of("rest")).plus(Element.of("node", "name", dc));
      return !dc.isEmpty()
          && cluster
              .askNodes(question)
              .at("answer", "rest")
              .filter(rest ->
                  Stream.of("admin_epoch", "epoch", "num_updates")
                      .allMatch(part -> rest.attribute(part).equals(cib.attribute(part))))
              .isPresent();
    } catch (AdminException e) {
      // The controller is restarting, or the user may not query it. So treat the DC as busy.
      return false;
    }
  }

  private static boolean nobodyIsComing(Element cib) {
    return NodeState.all(cib).stream().noneMatch(node -> node.hasController() && !node.hasJoined());
  }

  /**
   * Asks whether work is left for the given primitives, or for all resources if none is given. If
   * access lists hide other parts of a primitive's group, clone or bundle, their work counts too.
   */
  public record WorkLeft(Optional<Set<String>> primitives) implements CibQuestion<Work> {
    @Override
    public Class<Work> result() {
      return Work.class;
    }

    @Override
    public Work answer(CibWithAclUser view) {
      return WaitForIdle.work(
          view.whole(),
          primitives
              .filter(ids -> !ids.isEmpty() && ids.stream().allMatch(view.visibility()::shows))
              .map(ids -> Sets.union(ids, UnreadableElementGuard.membersBeside(view, ids))));
    }
  }
}
