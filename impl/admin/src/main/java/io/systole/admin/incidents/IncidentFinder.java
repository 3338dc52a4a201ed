package io.systole.admin.incidents;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multimap;
import io.systole.admin.incidents.IncidentDraft.Downtime;
import io.systole.admin.timeline.EventTexts;
import io.systole.admin.timeline.Timeline.Event;
import io.systole.kernel.OcfResult;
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
 * Sorts events into incidents. A lost node, a fencing and a failed operation begin one, unless they
 * continue one: by their cause, by their node, or by a service that is still down.
 */
final class IncidentFinder {

  /** Evidence that is older than this has not caused the loss of its node. */
  private static final Duration EVIDENCE_AGE = Duration.ofSeconds(3);

  private final List<IncidentDraft> drafts = new ArrayList<>();
  private final Map<String, Event> byId = new HashMap<>();
  private final Map<String, IncidentDraft> ofEvent = new HashMap<>();
  private final Map<String, IncidentDraft> ofView = new HashMap<>();
  private final Map<String, Downtime> down = new HashMap<>();

  /** The nodes that were lost or fenced, and have not returned. */
  private final Map<String, IncidentDraft> ofNode = new LinkedHashMap<>();

  private final Set<String> absent = new HashSet<>();
  private final Set<String> unfenced = new HashSet<>();
  private final Map<String, Instant> fencingSince = new HashMap<>();

  /** The last evidence that a node is off, until the node leaves. */
  private final Map<String, Event> evidence = new HashMap<>();

  /** The last failure that was not cleared, by resource and node. */
  private final Map<List<String>, Event> failures = new LinkedHashMap<>();

  /** The first planned stop of each service that has not been started since. */
  private final Map<String, Event> plannedStops = new HashMap<>();

  private final Multimap<String, Event> failedMonitors = ArrayListMultimap.create();

  /** The ids of the events by which nodes returned. */
  private final Set<String> returns = new HashSet<>();

  IncidentFinder(List<Event> events) {
    events.forEach(event -> byId.put(event.id(), event));
    for (Event event : events) {
      if (event.facts() instanceof OperationEnded one
          && one.result().failed()
          && one.intervalMillis() > 0) {
        failedMonitors.put(one.resource(), event);
      }
    }
    events.forEach(this::add);
  }

  /** The incidents, the newest first. Call it once. */
  ImmutableList<Incident> incidents(Remains remains) {
    ofNode.forEach(
        (node, draft) -> remains.ofNode(node, unfenced.contains(node)).ifPresent(draft.tasks::add));
    for (Event failure : failures.values()) {
      remains
          .ofFailure((OperationEnded) failure.facts())
          .ifPresent(task -> find(ofEvent, failure.id()).ifPresent(draft -> draft.tasks.add(task)));
    }
    ImmutableList.Builder<Incident> incidents = ImmutableList.builder();
    for (int number = 1; number <= drafts.size(); number++) {
      incidents.add(drafts.get(drafts.size() - number).finish(number, remains));
    }
    return incidents.build();
  }

  private void add(Event event) {
    switch (event.facts()) {
      case ClusterEvent.NodeLeft left when !event.fromMinority() -> left(event, left);
      case ClusterEvent.NodeFoundOff off -> {
        evidence.put(off.node(), event);
        find(ofNode, off.node()).ifPresent(draft -> join(draft, event));
      }
      case ClusterEvent.ViewChanged view when view.quorate() ->
          view.nodes().stream().filter(absent::remove).forEach(node -> returned(event, node));
      case ClusterEvent.FencingRequested request when !request.action().equals("on") -> {
        IncidentDraft _ = ofFencing(event, request.target());
        fencingSince.putIfAbsent(request.target(), event.time());
      }
      case ClusterEvent.FencingEnded fencing when !fencing.action().equals("on") ->
          fenced(event, fencing);
      case OperationEnded operation when operation.result().failed() -> failed(event, operation);
      case OperationEnded operation -> succeeded(event, operation);
      case ClusterEvent.Decided decided ->
          ofService(decided.service()).or(() -> ofCause(event)).ifPresent(one -> join(one, event));
      case ClusterEvent.FailureCleared cleared -> {
        failures.remove(List.of(cleared.resource(), cleared.node()));
        ofService(cleared.service()).ifPresent(draft -> join(draft, event));
      }
      default -> {}
    }
  }

  private void left(Event event, ClusterEvent.NodeLeft left) {
    Optional<IncidentDraft> known = find(ofNode, left.node());
    if (known.isEmpty() && left.expected()) {
      return;
    }
    IncidentDraft draft = known.or(() -> find(ofView, left.view())).orElseGet(this::begin);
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
    ofView.put(left.view(), draft);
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
    IncidentDraft draft = find(ofNode, target).or(() -> ofCause(event)).orElseGet(this::begin);
    ofNode.put(target, draft);
    join(draft, event);
    return draft;
  }

  private void fenced(Event event, ClusterEvent.FencingEnded fencing) {
    String target = fencing.target();
    IncidentDraft draft = ofFencing(event, target);
    Instant begin = Optional.ofNullable(fencingSince.remove(target)).orElse(fencing.started());
    long millis = Math.max(0, Duration.between(begin, event.time()).toMillis());
    Optional<String> failure = Optional.of(fencing.reason()).filter(_ -> !fencing.succeeded());
    draft.phases.add(new Incident.Phase("fence", Optional.empty(), target, begin, millis, failure));
    boolean _ = fencing.succeeded() ? unfenced.remove(target) : unfenced.add(target);
    if (!absent.contains(target)) {
      // The resources of a silent remote node report no failure. Its connection does.
      Optional<Event> silence =
          failedMonitors.get(target).stream().filter(draft.events::contains).findFirst();
      interrupt(
          draft,
          fencing.interrupted(),
          silence.orElse(event).time(),
          silence.map(IncidentFinder::undetectedMillis).orElse(0L));
    }
  }

  private void failed(Event event, OperationEnded operation) {
    if (operation.operation().equals("notify")) {
      return;
    }
    Optional<IncidentDraft> known = ofService(operation.service()).or(() -> ofCause(event));
    if (known.isEmpty() && operation.isProbe()) {
      return;
    }
    IncidentDraft draft = known.orElseGet(this::begin);

    if (operation.intervalMillis() > 0) {
      // The monitors on a silent remote node fail together with that of its connection.
      long bound =
          failedMonitors.get(operation.node()).stream()
              .filter(other ->
                  Duration.between(other.time(), event.time()).abs().compareTo(EVIDENCE_AGE) < 0)
              .mapToLong(IncidentFinder::undetectedMillis)
              .reduce(undetectedMillis(event), Math::max);
      if (known.isEmpty()) {
        draft.detected(event, Optional.of(operation.resource()), operation.node(), bound);
      }
      interrupt(draft, operation.interrupted(), event.time(), bound);
    } else {
      phase(draft, event, operation);
      Event first =
          find(plannedStops, operation.service())
              .filter(stop -> planTime(stop).isPresent() && planTime(stop).equals(planTime(event)))
              .orElse(event);
      interrupt(draft, operation.interrupted(), beginOf(first), 0);
    }
    join(draft, event);
    failures.put(List.of(operation.resource(), operation.node()), event);
  }

  private void succeeded(Event event, OperationEnded operation) {
    Optional<IncidentDraft> draft = ofService(operation.service()).or(() -> ofCause(event));
    if (draft.isPresent()) {
      join(draft.get(), event);
      if (!operation.operation().equals("monitor")) {
        phase(draft.get(), event, operation);
      }
      interrupt(draft.get(), operation.interrupted(), beginOf(event), 0);
    } else if (!operation.interrupted().isEmpty()) {
      plannedStops.putIfAbsent(operation.service(), event);
    }
    int code = OcfResult.withoutDegradation(operation.result().code());
    switch (operation.operation()) {
      case "start", "migrate_from" -> restore(event, operation, false);
      case "promote" -> restore(event, operation, true);
      case "monitor" -> {
        if (code == OcfResult.OK || code == OcfResult.PROMOTED) {
          restore(event, operation, code == OcfResult.PROMOTED);
        }
      }
      default -> {}
    }
  }

  private void restore(Event event, OperationEnded operation, boolean promoted) {
    String service = operation.service();
    plannedStops.remove(service);
    // A remote node is in no view. It returns with the start of its connection.
    if (ofNode.containsKey(operation.resource()) && !absent.contains(operation.resource())) {
      returned(event, operation.resource());
    }
    Downtime downtime = down.get(service);
    if (downtime != null) {
      downtime.missing.remove(
          new Interruption(service, ClusterEvent.primitive(operation.resource()), promoted));
      if (downtime.missing.isEmpty()) {
        downtime.end(event.time());
        down.remove(service);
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
    draft.phases.add(
        new Incident.Phase(
            operation.isProbe() ? "probe" : operation.operation(),
            Optional.of(operation.resource()),
            operation.node(),
            beginOf(event),
            result.tookMillis(),
            Optional.of(result).filter(ClusterEvent.Result::failed).map(EventTexts::result)));
  }

  private static long undetectedMillis(Event monitor) {
    OperationEnded ended = (OperationEnded) monitor.facts();
    return ended.intervalMillis() + ended.result().tookMillis();
  }

  private static Instant beginOf(Event operation) {
    return operation.time().minusMillis(((OperationEnded) operation.facts()).result().tookMillis());
  }

  private Optional<Instant> planTime(Event operation) {
    return operation.cause().map(byId::get).map(Event::time);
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

  /** The return of a node ends an incident; resources that move back are no part of it. */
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
