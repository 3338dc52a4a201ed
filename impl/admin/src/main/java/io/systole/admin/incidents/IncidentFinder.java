package io.systole.admin.incidents;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multimap;
import io.systole.admin.incidents.IncidentDraft.Downtime;
import io.systole.admin.timeline.EventTexts;
import io.systole.admin.timeline.StepTexts;
import io.systole.admin.timeline.Timeline;
import io.systole.admin.timeline.Timeline.Event;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.ClusterEvent.Interruption;
import io.systole.node.journal.ClusterEvent.OperationEnded;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Sorts events into incidents. A lost node, a fencing or a failed operation normally begins a new
 * incident. The event joins an earlier incident instead if both share a cause, a node or an ongoing
 * outage.
 */
final class IncidentFinder {

  /** Evidence that a node is off explains the node's loss only if the loss follows this soon. */
  private static final Duration EVIDENCE_AGE = Duration.ofSeconds(3);

  private final List<IncidentDraft> drafts = new ArrayList<>();
  private final Map<String, Event> byId = new HashMap<>();
  private final Map<String, IncidentDraft> ofEvent = new HashMap<>();
  private final Map<String, IncidentDraft> ofView = new HashMap<>();
  private final Map<String, Downtime> down = new HashMap<>();

  /** The incident of each node that was lost or fenced and has not returned. */
  private final Map<String, IncidentDraft> ofNode = new LinkedHashMap<>();

  private final Set<String> absent = new HashSet<>();
  private final Set<String> unfenced = new HashSet<>();
  private final Map<String, Instant> fencingSince = new HashMap<>();

  /** Maps a node to the latest evidence that it is off, until the view reports the node's loss. */
  private final Map<String, Event> evidence = new HashMap<>();

  /** The last failure that was not cleared, by resource and node. */
  private final Map<List<String>, Event> failures = new LinkedHashMap<>();

  /** The latest incident of each operation with tolerated failures. Repeated failures join it. */
  private final Map<List<Object>, IncidentDraft> streaks = new HashMap<>();

  private final ToleratedMonitorFailures tolerances;
  private final PlannedStops plannedStops;
  private final PrecedingChanges changes;
  private final boolean lacksJournals;

  /** The DC's decisions, grouped by the time of their plan and by their resource family. */
  private final Multimap<List<Object>, ClusterEvent.Decided> acting = ArrayListMultimap.create();

  private Optional<IncidentDraft> totalLoss = Optional.empty();

  private final Set<String> seen = new HashSet<>();

  private final Multimap<String, Event> failedMonitors = ArrayListMultimap.create();

  private final Set<String> returns = new HashSet<>();

  IncidentFinder(Timeline timeline) {
    List<Event> events = timeline.events();
    events.forEach(event -> byId.put(event.id(), event));
    tolerances = new ToleratedMonitorFailures(events);
    plannedStops = new PlannedStops(byId);
    changes = new PrecedingChanges(events);
    lacksJournals = !timeline.gaps().isEmpty();
    for (Event event : events) {
      if (event.facts() instanceof ClusterEvent.Decided decided) {
        decided
            .basis()
            .filter(basis -> !basis.steps().isEmpty())
            .ifPresent(basis -> acting.put(List.of(event.time(), basis.family()), decided));
      }
      if (event.facts() instanceof OperationEnded one
          && one.result().failed()
          && one.intervalMillis() > 0) {
        failedMonitors.put(one.resource(), event);
      }
    }
    events.forEach(this::add);
  }

  /** The incidents, the newest first. Call this method only once. */
  ImmutableList<Incident> incidents(AdviceAfterIncident remains) {
    ofNode.forEach(
        (node, draft) -> remains.ofNode(node, unfenced.contains(node)).ifPresent(draft.tasks::add));
    for (Event failure : failures.values()) {
      remains
          .ofFailure((OperationEnded) failure.facts())
          .ifPresent(task -> find(ofEvent, failure.id()).ifPresent(draft -> draft.tasks.add(task)));
    }
    ImmutableList.Builder<Incident> incidents = ImmutableList.builder();
    int number = drafts.size();
    for (IncidentDraft draft : drafts) {
      incidents.add(draft.finish(number--, remains, changes.of(draft.events.getFirst())));
    }
    return incidents.build().reverse();
  }

  private void add(Event event) {
    switch (event.facts()) {
      case ClusterEvent.NodeLeft left when !event.fromMinority() -> left(event, left);
      case ClusterEvent.NodeFoundOff off -> {
        evidence.put(off.node(), event);
        find(ofNode, off.node()).ifPresent(draft -> join(draft, event));
      }
      case ClusterEvent.AllNodesLost lost -> allLost(event, lost);
      case ClusterEvent.NodeStarted start -> started(event, start.node());
      case ClusterEvent.ConfigurationChanged change when !change.automatic() ->
          plannedStops.configurationChanged();
      case ClusterEvent.EventsDropped _ -> down.values().forEach(one -> one.doubted = true);
      case ClusterEvent.ViewChanged view -> viewChanged(event, view);
      case ClusterEvent.FencingRequested request when !request.action().equals("on") -> {
        IncidentDraft _ = ofFencing(event, request.target());
        fencingSince.putIfAbsent(request.target(), event.time());
      }
      case ClusterEvent.FencingEnded fencing when !fencing.action().equals("on") ->
          fenced(event, fencing);
      case OperationEnded operation
          when operation.result().failed() && Task.of(operation.operation()) != Task.NOTIFY ->
          failed(event, operation);
      case OperationEnded operation -> ended(event, operation);
      case ClusterEvent.FailureTolerated one -> tolerated(event, one);
      case ClusterEvent.Decided decided ->
          ofService(decided.service())
              .or(() -> ofCause(event))
              .or(() -> ofFamily(event, decided))
              .ifPresent(one -> join(one, event));
      case ClusterEvent.FailureCleared cleared -> {
        failures.remove(List.of(cleared.resource(), cleared.node()));
        ofService(cleared.service()).ifPresent(draft -> join(draft, event));
      }
      default -> {}
    }
  }

  /**
   * Begins an incident for the loss of all nodes. A service that was already down may have
   * recovered just before, but a power failure can erase that event from the journal. So the length
   * of such an outage is marked as uncertain.
   */
  private void allLost(Event event, ClusterEvent.AllNodesLost lost) {
    for (Downtime one : down.values()) {
      one.doubted = true;
      one.end(event.time());
    }
    down.clear();
    seen.clear();
    IncidentDraft draft = begin();
    totalLoss = Optional.of(draft);
    join(draft, event);
    long silence = Duration.between(lost.lastSign(), event.time()).toMillis();
    interrupt(draft, lost.interrupted(), event.time(), silence);
    down.values().forEach(one -> one.unobserved = true);
  }

  /**
   * Handles a node's start. If some journals are missing, a service may have recovered in a period
   * that no journal covers. So the end of each ongoing outage is marked as uncertain.
   */
  private void started(Event event, String node) {
    if (lacksJournals) {
      down.values().stream().filter(one -> !one.unobserved).forEach(one -> one.doubted = true);
    }
    // A node that reboots quickly may never drop out of the view. In that case, this start event
    // marks the node's return.
    if (!absent.contains(node) && ofNode.containsKey(node)) {
      returned(event, node);
    }
  }

  private void viewChanged(Event event, ClusterEvent.ViewChanged view) {
    seen.addAll(view.nodes());
    for (String node : view.quorate() ? view.nodes() : List.<String>of()) {
      if (absent.remove(node) || view.joined().contains(node)) {
        returned(event, node);
      }
    }
  }

  private void left(Event event, ClusterEvent.NodeLeft left) {
    Optional<IncidentDraft> known = find(ofNode, left.node());
    if (known.isEmpty() && left.expected()) {
      return;
    }
    String view = left.view() + " " + left.epoch();
    IncidentDraft draft = known.or(() -> find(ofView, view)).orElseGet(this::begin);
    Optional<Event> proof =
        Optional.ofNullable(evidence.remove(left.node()))
            .filter(found -> found.time().plus(EVIDENCE_AGE).isAfter(event.time()));
    long detectionMillis =
        Math.min(
            left.detectionMillis(),
            proof.map(found -> silentMillis(found, event.time())).orElse(Long.MAX_VALUE));
    if (draft.events.isEmpty()) {
      draft.detected(event, Optional.empty(), left.node(), detectionMillis);
    }
    join(draft, event);
    proof.ifPresent(found -> join(draft, found));
    absent.add(left.node());
    ofNode.put(left.node(), draft);
    ofView.put(view, draft);
    if (known.isEmpty()) {
      interrupt(draft, left.interrupted(), event.time(), detectionMillis);
    }
  }

  private static long silentMillis(Event proof, Instant until) {
    return ((ClusterEvent.NodeFoundOff) proof.facts()).silentMillis()
        + Duration.between(proof.time(), until).toMillis();
  }

  private void returned(Event event, String node) {
    returns.add(event.id());
    Optional.ofNullable(ofNode.remove(node)).ifPresent(draft -> join(draft, event));
    unfenced.remove(node);
    fencingSince.remove(node);
  }

  private IncidentDraft ofFencing(Event event, String target) {
    IncidentDraft draft =
        find(ofNode, target)
            .or(() -> ofCause(event))
            .or(() -> ofConnection(target))
            .or(() -> totalLoss.filter(_ -> !seen.contains(target) && isAnyUnobserved()))
            .orElseGet(this::begin);
    if (draft.events.isEmpty()) {
      draft.reason =
          event.cause().map(byId::get).map(Event::facts).flatMap(IncidentFinder::decisionText);
    }
    ofNode.put(target, draft);
    join(draft, event);
    return draft;
  }

  /** A request to fence has no cause if the journal has it before the DC's decision. */
  private Optional<IncidentDraft> ofConnection(String remoteNode) {
    return down.values().stream()
        .filter(one -> one.missing.stream().anyMatch(part -> part.resource().equals(remoteNode)))
        .findFirst()
        .map(Downtime::incident);
  }

  private boolean isAnyUnobserved() {
    return down.values().stream().anyMatch(one -> one.unobserved);
  }

  private static Optional<String> decisionText(ClusterEvent cause) {
    return cause instanceof ClusterEvent.Decided decided
        ? Optional.of(StepTexts.plain(decided.text()))
        : Optional.empty();
  }

  private void fenced(Event event, ClusterEvent.FencingEnded fencing) {
    String target = fencing.target();
    IncidentDraft draft = ofFencing(event, target);
    Instant begin = Optional.ofNullable(fencingSince.remove(target)).orElse(fencing.started());
    long millis = Math.max(0, Duration.between(begin, event.time()).toMillis());
    Optional<String> failure = Optional.of(fencing.reason()).filter(_ -> !fencing.succeeded());
    draft.phases.addFencing(
        new Incident.Phase(
            Incident.FENCE, Optional.empty(), target, begin, millis, failure, Optional.empty()));
    boolean _ = fencing.succeeded() ? unfenced.remove(target) : unfenced.add(target);
    if (!absent.contains(target)) {
      // If a remote node hangs, the outage began with the failed monitor of its connection.
      Optional<Event> silence =
          failedMonitors.get(target).stream().filter(draft.events::contains).findFirst();
      interrupt(
          draft,
          fencing.interrupted(),
          silence.orElse(event).time(),
          silence.map(this::undetectedMillis).orElse(0L));
    }
  }

  private void tolerated(Event event, ClusterEvent.FailureTolerated tolerated) {
    OperationEnded operation = tolerated.failure();
    List<Object> call = ToleratedMonitorFailures.call(operation);
    IncidentDraft draft =
        ofService(operation.service())
            .or(() -> Optional.ofNullable(streaks.get(call)).filter(_ -> tolerated.failures() > 1))
            .orElseGet(this::begin);
    streaks.put(call, draft);
    join(draft, event);
    if (operation.intervalMillis() == 0) {
      adoptStops(draft, event, operation);
    }
    phase(draft, event, operation);
  }

  private void failed(Event event, OperationEnded operation) {
    Optional<IncidentDraft> known = ofService(operation.service()).or(() -> ofCause(event));
    if (known.isEmpty() && operation.isProbe()) {
      return;
    }
    IncidentDraft draft = known.orElseGet(this::begin);
    join(draft, event);
    adoptStops(draft, event, operation);
    if (operation.intervalMillis() > 0) {
      // The monitors on an unresponsive remote node fail together with its connection's monitor.
      long bound =
          failedMonitors.get(operation.node()).stream()
              .filter(other ->
                  Duration.between(other.time(), event.time()).abs().compareTo(EVIDENCE_AGE) < 0)
              .mapToLong(this::undetectedMillis)
              .reduce(undetectedMillis(event), Math::max);
      if (known.isEmpty()) {
        draft.detected(event, Optional.of(operation.resource()), operation.node(), bound);
      }
      interrupt(draft, operation.interrupted(), event.time(), bound);
    } else {
      phase(draft, event, operation);
      interrupt(draft, operation.interrupted(), beginOf(event), 0);
    }
    failures.put(List.of(operation.resource(), operation.node()), event);
  }

  private void adoptStops(IncidentDraft draft, Event event, OperationEnded operation) {
    for (PlannedStops.Stop stop : plannedStops.take(event, operation)) {
      interrupt(draft, List.of(stop.missing()), beginOf(stop.operations().getFirst()), 0);
      for (Event earlier : stop.operations()) {
        if (!ofEvent.containsKey(earlier.id())) {
          join(draft, earlier);
          phase(draft, earlier, (OperationEnded) earlier.facts());
        }
      }
    }
  }

  /** Handles a successful operation, or a notification with any result. */
  private void ended(Event event, OperationEnded operation) {
    Optional<IncidentDraft> draft = ofService(operation.service()).or(() -> ofCause(event));
    if (draft.isPresent()) {
      join(draft.get(), event);
      adoptStops(draft.get(), event, operation);
      if (operation.intervalMillis() == 0) {
        phase(draft.get(), event, operation);
      }
      stopped(draft.get(), event, operation);
    } else if (operation.intervalMillis() == 0) {
      plannedStops.add(event, operation);
    }
    int code = OcfResult.withoutDegradation(operation.result().code());
    switch (Task.of(operation.operation())) {
      case START, MIGRATE_FROM -> restore(event, operation, false);
      case PROMOTE -> restore(event, operation, true);
      case MONITOR -> {
        if (code == OcfResult.OK || code == OcfResult.PROMOTED) {
          restore(event, operation, code == OcfResult.PROMOTED);
        }
      }
      default -> {}
    }
  }

  /**
   * Begins an outage for each resource that a stop takes down. For example, stopping a hung guest
   * also takes down the resources inside it. If a failed monitor of the guest began the incident,
   * those resources were already unusable, so their outage begins at that failure.
   */
  private void stopped(IncidentDraft draft, Event event, OperationEnded operation) {
    Event first = draft.events.getFirst();
    boolean silent =
        first.facts() instanceof OperationEnded failure && failure.intervalMillis() > 0;
    for (Interruption one : operation.interrupted()) {
      if (silent && !one.resource().equals(ClusterEvent.primitive(operation.resource()))) {
        interrupt(draft, List.of(one), first.time(), undetectedMillis(first));
      } else {
        interrupt(draft, List.of(one), beginOf(event), 0);
      }
    }
  }

  private void restore(Event event, OperationEnded operation, boolean promoted) {
    String service = operation.service();
    Interruption back =
        new Interruption(service, ClusterEvent.primitive(operation.resource()), promoted);
    plannedStops.restored(back);
    // A remote node is in no view. It returns when its connection resource starts.
    if (ofNode.containsKey(operation.resource()) && !absent.contains(operation.resource())) {
      returned(event, operation.resource());
    }
    Downtime downtime = down.get(service);
    if (downtime != null) {
      downtime.missing.remove(back);
      downtime.started |= Task.of(operation.operation()) != Task.MONITOR;
      if (downtime.missing.isEmpty()) {
        downtime.doubted |= operation.call().copied();
        downtime.end(event.time());
        down.remove(service);
        // All cluster nodes were lost, yet the service works without having been started. So it
        // must have kept running on a remote node, and had no outage.
        if (downtime.unobserved && !downtime.started) {
          downtime.withdraw();
        }
      }
    }
  }

  private void interrupt(IncidentDraft draft, List<Interruption> all, Instant since, long bound) {
    for (Interruption one : all) {
      down.computeIfAbsent(one.service(), service -> draft.down(service, since, bound))
          .missing
          .add(one);
    }
  }

  private static void phase(IncidentDraft draft, Event event, OperationEnded operation) {
    ClusterEvent.Result result = operation.result();
    draft.phases.addOperation(
        operation.service(),
        new Incident.Phase(
            operation.isProbe() ? "probe" : operation.operation(),
            Optional.of(operation.resource()),
            operation.node(),
            event.time().minusMillis(result.tookMillis()),
            result.tookMillis(),
            Optional.of(result).filter(ClusterEvent.Result::failed).map(EventTexts::result),
            Optional.of(operation.call().round()).filter(round -> !round.isEmpty())));
  }

  private long undetectedMillis(Event monitor) {
    OperationEnded ended = (OperationEnded) monitor.facts();
    return ended.intervalMillis()
        + ended.result().tookMillis()
        + tolerances.millisBefore(monitor, ended);
  }

  private static Instant beginOf(Event operation) {
    return operation.time().minusMillis(((OperationEnded) operation.facts()).result().tookMillis());
  }

  private IncidentDraft begin() {
    drafts.add(new IncidentDraft());
    return drafts.getLast();
  }

  private void join(IncidentDraft draft, Event event) {
    if (ofEvent.put(event.id(), draft) != draft) {
      draft.events.add(event);
    }
  }

  private Optional<IncidentDraft> ofService(String service) {
    return find(down, service).map(Downtime::incident);
  }

  /** Finds the incident of a related service that is down and that the same plan acts on. */
  private Optional<IncidentDraft> ofFamily(Event event, ClusterEvent.Decided decided) {
    return decided.basis().filter(_ -> !down.isEmpty()).stream()
        .flatMap(basis -> acting.get(List.of(event.time(), basis.family())).stream())
        .flatMap(other -> ofService(other.service()).stream())
        .findFirst();
  }

  /** The incident of the event's cause. Work caused by a node rejoining belongs to no incident. */
  private Optional<IncidentDraft> ofCause(Event event) {
    return event
        .cause()
        .map(byId::get)
        .filter(cause ->
            !returns.contains(cause.id()) && cause.cause().filter(returns::contains).isEmpty())
        .flatMap(cause -> find(ofEvent, cause.id()));
  }

  private static <T> Optional<T> find(Map<String, T> map, String key) {
    return Optional.ofNullable(map.get(key));
  }
}
