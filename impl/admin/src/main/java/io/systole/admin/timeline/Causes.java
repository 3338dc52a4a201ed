package io.systole.admin.timeline;

import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.JournalEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the event that explains each event. Cause and effect are often recorded on different nodes,
 * so only the merged journal has both.
 */
final class Causes {

  /** An event that may concern any resource explains the decisions within this time. */
  private static final Duration REACTION = Duration.ofSeconds(30);

  /** A decision explains the operations within this time. */
  private static final Duration TRANSITION = Duration.ofHours(1);

  /** The DC and the failure's node see a clean-up at the same time, so either may be first. */
  private static final Duration CLEANUP_LEAD = Duration.ofMillis(250);

  private final Map<String, String> causes = new HashMap<>();

  /** The last failure or clean-up of each service that has not been started since. */
  private final Map<String, JournalEntry> ofService = new HashMap<>();

  /** The last step towards the fencing of each node. */
  private final Map<String, JournalEntry> ofNode = new HashMap<>();

  private final Map<String, JournalEntry> stopping = new HashMap<>();
  private final Map<String, JournalEntry> decisions = new HashMap<>();
  private final List<JournalEntry> plan = new ArrayList<>();
  private Optional<JournalEntry> general = Optional.empty();

  private Causes() {}

  /** The id of the cause for the id of each event that has one. */
  static Map<String, String> of(List<JournalEntry> ordered) {
    Causes all = new Causes();
    ordered.stream().sorted(Comparator.comparing(Causes::time)).forEachOrdered(all::add);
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
      case ClusterEvent.Decided _ -> plan.add(entry);
      case ClusterEvent.OperationEnded operation -> operation(entry, operation);
      case ClusterEvent.FailureCleared cleared -> ofService.put(cleared.service(), entry);
      case ClusterEvent.NodeLeft left -> left(entry, left);
      case ClusterEvent.FencingRequested request ->
          link(entry, Optional.ofNullable(ofNode.put(request.target(), entry)));
      case ClusterEvent.FencingEnded fencing -> fenced(entry, fencing);
      case ClusterEvent.NodeStopping stop -> {
        stopping.put(stop.node(), entry);
        general = Optional.of(entry);
      }
      case ClusterEvent.ViewChanged view -> {
        view.joined().forEach(ofNode::remove);
        view.joined().forEach(stopping::remove);
        general = view.joined().isEmpty() ? general : Optional.of(entry);
      }
      case ClusterEvent.ConfigurationChanged change ->
          general = change.automatic() ? general : Optional.of(entry);
      case ClusterEvent.HealthChanged _ -> general = Optional.of(entry);
      case ClusterEvent.RevertDecided _,
          ClusterEvent.NodeFoundOff _,
          ClusterEvent.ProblemLogged _,
          ClusterEvent.EventsDropped _ -> {}
    }
  }

  private void left(JournalEntry entry, ClusterEvent.NodeLeft left) {
    link(
        entry,
        newer(
            Optional.ofNullable(stopping.remove(left.node())),
            Optional.ofNullable(ofNode.put(left.node(), entry))));
    left.interrupted().forEach(one -> ofService.put(one.service(), entry));
    general = Optional.of(entry);
  }

  private void fenced(JournalEntry entry, ClusterEvent.FencingEnded fencing) {
    link(entry, Optional.ofNullable(ofNode.put(fencing.target(), entry)));
    fencing.interrupted().forEach(one -> ofService.putIfAbsent(one.service(), entry));
  }

  private void operation(JournalEntry entry, ClusterEvent.OperationEnded operation) {
    if (operation.intervalMillis() == 0 && !operation.isProbe()) {
      Optional<JournalEntry> decision =
          Optional.ofNullable(decisions.get(ClusterEvent.primitive(operation.resource())))
              .filter(one -> isWithin(one, TRANSITION, entry));
      Optional<JournalEntry> failure = Optional.ofNullable(ofService.get(operation.service()));
      // Older versions do not record a decision again that their last plan had too.
      link(
          entry,
          failure
              .filter(one ->
                  decision.isEmpty()
                      || (isRecurring(one) && one.time().isAfter(decision.get().time())))
              .or(() -> decision));
    }
    if (operation.result().failed()) {
      ofService.put(operation.service(), entry);
    } else if (operation.operation().equals("start") || operation.operation().equals("promote")) {
      ofService.remove(operation.service());
      // A fenced remote node returns with the start of its connection.
      if (ofNode.remove(operation.resource()) != null) {
        general = Optional.of(entry);
      }
    }
  }

  private static boolean isRecurring(JournalEntry entry) {
    return entry.event() instanceof ClusterEvent.OperationEnded one && one.intervalMillis() > 0;
  }

  /** A decision without a cause of its own follows from those of the rest of its plan. */
  private void explainPlan() {
    Optional<JournalEntry> recent =
        general.filter(one -> !plan.isEmpty() && isWithin(one, REACTION, plan.getFirst()));
    Optional<JournalEntry> ofPlan =
        plan.stream().map(this::own).reduce(Optional.empty(), Causes::newer);
    for (JournalEntry entry : plan) {
      link(entry, newer(own(entry).or(() -> ofPlan), recent));
    }
    for (JournalEntry entry : plan) {
      ClusterEvent.Decided decided = (ClusterEvent.Decided) entry.event();
      if (!decided.service().isEmpty()) {
        decisions.put(ClusterEvent.primitive(decided.subject()), entry);
      } else if (!isRequest(ofNode.get(decided.subject()))) {
        ofNode.put(decided.subject(), entry);
      }
    }
    plan.clear();
  }

  private Optional<JournalEntry> own(JournalEntry entry) {
    ClusterEvent.Decided decided = (ClusterEvent.Decided) entry.event();
    return decided.service().isEmpty()
        ? Optional.ofNullable(ofNode.get(decided.subject())).filter(one -> !isRequest(one))
        : Optional.ofNullable(ofService.get(decided.service()));
  }

  /** The DC may ask for the fencing of a lost node before it has a plan. */
  private static boolean isRequest(@Nullable JournalEntry entry) {
    return entry != null && entry.event() instanceof ClusterEvent.FencingRequested;
  }

  private static boolean isWithin(JournalEntry earlier, Duration limit, JournalEntry later) {
    return !earlier.time().plus(limit).isBefore(later.time());
  }

  private static Optional<JournalEntry> newer(
      Optional<JournalEntry> one, Optional<JournalEntry> other) {
    return Stream.concat(one.stream(), other.stream()).max(Comparator.comparing(Causes::time));
  }

  private void link(JournalEntry effect, Optional<JournalEntry> cause) {
    cause.ifPresent(one -> causes.put(effect.id(), one.id()));
  }
}
