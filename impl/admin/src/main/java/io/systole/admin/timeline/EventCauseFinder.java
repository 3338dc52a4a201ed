package io.systole.admin.timeline;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import io.systole.cib.CibVersion;
import io.systole.kernel.Task;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.ClusterEvent.Basis;
import io.systole.node.journal.ClusterEvent.Decided;
import io.systole.node.journal.ClusterEvent.Interruption;
import io.systole.node.journal.ClusterEvent.OperationEnded;
import io.systole.node.journal.ClusterEvent.Step;
import io.systole.node.journal.JournalEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cause of each event. The class uses the details that the DC records with each decision:
 * the planned operations, the continued duties, and the changes since the previous plan. Cause and
 * effect are often recorded on different nodes, so the input is the merged journal.
 */
final class EventCauseFinder {

  /**
   * The DC may react to a clean-up before the node has recorded that clean-up. A cause must come
   * before its effect, so clean-ups are sorted as if they had happened this much earlier.
   */
  private static final Duration CLEANUP_LEAD = Duration.ofMillis(250);

  /** The kinds of event on a node that can cause the DC to make a new plan. */
  private enum Topic {
    JOINED,
    LEFT,
    STOPPING,
    HEALTH,
    CLEARED
  }

  private final Map<String, String> causes = new HashMap<>();

  /** Maps a service to the event that explains its recovery: a failure, node loss or clean-up. */
  private final Map<String, JournalEntry> ofService = new HashMap<>();

  /** For each node, the latest event in the chain: node lost, fencing requested, fencing ended. */
  private final Map<String, JournalEntry> ofNode = new HashMap<>();

  /** For each service and family: the event that caused the DC's last decision about it. */
  private final Map<String, JournalEntry> planned = new HashMap<>();

  private final Table<Topic, String, JournalEntry> news = HashBasedTable.create();
  private final NavigableMap<CibVersion, JournalEntry> changes = new TreeMap<>();

  /** Maps a primitive and an unfinished step to the decision that planned the step. */
  private final Table<String, Step, JournalEntry> steps = HashBasedTable.create();

  /** Maps a primitive to the decision that caused its last operation. */
  private final Map<String, JournalEntry> followed = new HashMap<>();

  private final Map<String, JournalEntry> withoutBasis = new HashMap<>();
  private final List<JournalEntry> plan = new ArrayList<>();

  private EventCauseFinder() {}

  /** Maps the id of each event that has a cause to the id of that cause. */
  static Map<String, String> of(List<JournalEntry> ordered) {
    EventCauseFinder all = new EventCauseFinder();
    ordered.stream().sorted(Comparator.comparing(EventCauseFinder::time)).forEachOrdered(all::add);
    all.explainPlan();
    return all.causes;
  }

  private static Instant time(JournalEntry entry) {
    return entry.event() instanceof ClusterEvent.FailureCleared
        ? entry.time().minus(CLEANUP_LEAD)
        : entry.time();
  }

  private void add(JournalEntry entry) {
    if (!plan.isEmpty() && !plan.getFirst().time().equals(entry.time())) {
      explainPlan();
    }
    switch (entry.event()) {
      case Decided _ -> plan.add(entry);
      case OperationEnded operation -> operation(entry, operation);
      case ClusterEvent.FailureCleared cleared -> {
        ofService.replace(cleared.service(), entry);
        news.put(Topic.CLEARED, cleared.node(), entry);
      }
      case ClusterEvent.NodeLeft left -> left(entry, left);
      case ClusterEvent.AllNodesLost lost ->
          lost.interrupted().forEach(one -> ofService.put(one.service(), entry));
      case ClusterEvent.FencingRequested request ->
          link(entry, Optional.ofNullable(ofNode.put(request.target(), entry)));
      case ClusterEvent.FencingEnded fencing -> fenced(entry, fencing);
      case ClusterEvent.NodeStopping stop -> news.put(Topic.STOPPING, stop.node(), entry);
      case ClusterEvent.ViewChanged view -> view.joined().forEach(node -> joined(entry, node));
      case ClusterEvent.NodeStarted start -> {
        news.remove(Topic.STOPPING, start.node());
        news.remove(Topic.JOINED, start.node());
      }
      case ClusterEvent.ConfigurationChanged change ->
          CibVersion.parse(change.version())
              .filter(_ -> !change.automatic())
              .ifPresent(version -> changes.put(version, entry));
      case ClusterEvent.HealthChanged _ -> news.put(Topic.HEALTH, entry.node(), entry);
      case ClusterEvent.RevertDecided _,
          ClusterEvent.NodeFoundOff _,
          ClusterEvent.FailureTolerated _,
          ClusterEvent.ProblemLogged _,
          ClusterEvent.EventsDropped _ -> {}
    }
  }

  private void joined(JournalEntry entry, String node) {
    ofNode.remove(node);
    news.remove(Topic.STOPPING, node);
    news.remove(Topic.LEFT, node);
    news.put(Topic.JOINED, node, entry);
  }

  private void left(JournalEntry entry, ClusterEvent.NodeLeft left) {
    link(
        entry,
        newest(
            Stream.concat(
                Stream.ofNullable(news.remove(Topic.STOPPING, left.node())),
                Stream.ofNullable(ofNode.put(left.node(), entry)))));
    left.interrupted().forEach(one -> ofService.put(one.service(), entry));
    news.put(Topic.LEFT, left.node(), entry);
  }

  private void fenced(JournalEntry entry, ClusterEvent.FencingEnded fencing) {
    link(entry, Optional.ofNullable(ofNode.put(fencing.target(), entry)));
    fencing.interrupted().forEach(one -> ofService.putIfAbsent(one.service(), entry));
    if (fencing.succeeded() && !fencing.action().equals("on")) {
      news.row(Topic.LEFT).putIfAbsent(fencing.target(), entry);
    }
  }

  private void operation(JournalEntry entry, OperationEnded operation) {
    Task task = Task.of(operation.operation());
    if (task != Task.MONITOR) {
      link(entry, decision(operation));
    } else if (operation.isProbe()) {
      // If a probe finds the resource running, a planned start never runs. So forget that start.
      steps.remove(
          ClusterEvent.primitive(operation.resource()),
          new Step(Task.START.word(), operation.node()));
    }
    if (task == Task.NOTIFY) {
      return;
    }
    if (operation.result().failed()) {
      ofService.put(operation.service(), entry);
      return;
    }
    ofService.computeIfPresent(
        operation.service(), (_, trouble) -> isRepaired(trouble, task) ? null : trouble);
    // A fenced remote node joins again when its connection resource starts.
    if (task == Task.START && ofNode.containsKey(operation.resource())) {
      joined(entry, operation.resource());
    }
  }

  /**
   * Whether a successful operation ends the recovery from a failure or node loss. For example, a
   * lost primary is repaired by a promotion, but not by a start.
   */
  private static boolean isRepaired(JournalEntry trouble, Task task) {
    List<Interruption> lost =
        switch (trouble.event()) {
          case OperationEnded one -> one.interrupted();
          case ClusterEvent.NodeLeft one -> one.interrupted();
          case ClusterEvent.FencingEnded one -> one.interrupted();
          case ClusterEvent.AllNodesLost one -> one.interrupted();
          default -> List.of();
        };
    return switch (task) {
      case PROMOTE, MONITOR -> true;
      case START -> lost.stream().noneMatch(Interruption::promoted);
      default -> lost.isEmpty();
    };
  }

  private Optional<JournalEntry> decision(OperationEnded operation) {
    String id = ClusterEvent.primitive(operation.resource());
    if (Task.of(operation.operation()) == Task.NOTIFY) {
      return operation.call().round().startsWith("post-") && followed.containsKey(id)
          ? Optional.of(followed.get(id))
          : newest(steps.row(id).values().stream());
    }
    Optional<JournalEntry> decision =
        Optional.ofNullable(steps.remove(id, new Step(operation.operation(), operation.node())));
    followed.compute(id, (_, _) -> decision.orElse(null));
    // No decision may be found: older Systole versions do not record the same decision twice. In
    // that case, guess the operation's cause.
    return decision.or(() ->
        newest(
            Stream.concat(
                Stream.ofNullable(withoutBasis.get(id)),
                Stream.ofNullable(ofService.get(operation.service())))));
  }

  private void explainPlan() {
    Map<String, JournalEntry> troubles = new HashMap<>();
    Map<String, JournalEntry> earlier = new HashMap<>();
    for (JournalEntry entry : plan) {
      own(entry).ifPresent(one -> troubles.merge(family(entry), one, EventCauseFinder::newer));
      // Look up the previous decision's cause by family and also by service. The family alone is
      // not enough, because remote nodes can change which resources form a family.
      names(entry)
          .flatMap(name -> Stream.ofNullable(planned.get(name)))
          .forEach(one -> earlier.merge(family(entry), one, EventCauseFinder::newer));
    }
    for (JournalEntry entry : plan) {
      String family = family(entry);
      Optional<JournalEntry> cause =
          newest(
                  Stream.concat(
                      own(entry).or(() -> Optional.ofNullable(troubles.get(family))).stream(),
                      basis(entry).stream().flatMap(basis -> events(basis.news()))))
              .or(() -> basis(entry).filter(Basis::owed).map(_ -> earlier.get(family)))
              // As a last resort, blame a failure in another family, whose recovery can move
              // resources.
              .or(() -> newest(troubles.values().stream()));
      link(entry, cause);
      names(entry).forEach(name -> planned.compute(name, (_, _) -> cause.orElse(null)));
    }
    plan.forEach(this::remember);
    plan.clear();
  }

  private void remember(JournalEntry entry) {
    Decided decided = (Decided) entry.event();
    String id = ClusterEvent.primitive(decided.subject());
    if (decided.service().isEmpty()) {
      if (!isRequest(ofNode.get(decided.subject()))) {
        ofNode.put(decided.subject(), entry);
      }
    } else if (decided.basis().isEmpty()) {
      withoutBasis.put(id, entry);
    } else {
      withoutBasis.remove(id);
      followed.remove(id);
      decided.basis().get().steps().forEach(step -> steps.put(id, step, entry));
    }
  }

  private Optional<JournalEntry> own(JournalEntry entry) {
    Decided decided = (Decided) entry.event();
    if (!decided.service().isEmpty()) {
      return Optional.ofNullable(ofService.get(decided.service()));
    }
    String node = decided.subject();
    return Optional.ofNullable(ofNode.get(node))
        .filter(one -> !isRequest(one))
        .or(() ->
            newest(
                ofService.values().stream()
                    .filter(one ->
                        one.event() instanceof OperationEnded failure
                            && (failure.node().equals(node) || failure.resource().equals(node)))));
  }

  private Stream<JournalEntry> events(ClusterEvent.News changed) {
    CibVersion earlier = CibVersion.parse(changed.earlierVersion()).orElse(CibVersion.ZERO);
    return Stream.of(
            CibVersion.parse(changed.version())
                .map(changes::floorEntry)
                .filter(change -> change.getKey().compareTo(earlier) > 0)
                .map(Map.Entry::getValue)
                .stream(),
            events(Topic.JOINED, changed.joined()),
            events(Topic.LEFT, changed.left()),
            events(Topic.STOPPING, changed.stopping()),
            events(Topic.HEALTH, changed.health()),
            events(Topic.CLEARED, changed.cleared()))
        .flatMap(events -> events);
  }

  private Stream<JournalEntry> events(Topic topic, List<String> nodes) {
    return nodes.stream().flatMap(node -> Stream.ofNullable(news.get(topic, node)));
  }

  private static Optional<Basis> basis(JournalEntry decision) {
    return ((Decided) decision.event()).basis();
  }

  private static Stream<String> names(JournalEntry decision) {
    return Stream.of(family(decision), ((Decided) decision.event()).service());
  }

  private static String family(JournalEntry decision) {
    return basis(decision).map(Basis::family).orElse("");
  }

  /** Whether an event is a fencing request, which the DC may send before it has a plan. */
  private static boolean isRequest(@Nullable JournalEntry entry) {
    return entry != null && entry.event() instanceof ClusterEvent.FencingRequested;
  }

  private static Optional<JournalEntry> newest(Stream<JournalEntry> entries) {
    return entries.reduce(EventCauseFinder::newer);
  }

  private static JournalEntry newer(JournalEntry one, JournalEntry other) {
    return time(other).isAfter(time(one)) ? other : one;
  }

  private void link(JournalEntry effect, Optional<JournalEntry> cause) {
    cause.ifPresent(one -> causes.put(effect.id(), one.id()));
  }
}
