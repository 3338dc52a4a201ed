package io.systole.admin.past;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableRangeSet;
import io.systole.admin.AdminException;
import io.systole.admin.plan.Step;
import io.systole.admin.progress.Progress;
import io.systole.admin.snapshots.PlanFromSnapshot;
import io.systole.admin.snapshots.SnapshotEntry;
import io.systole.admin.snapshots.Source;
import io.systole.admin.why.Reasons;
import io.systole.node.snapshots.Snapshot;
import io.systole.node.snapshots.SnapshotQuery;
import io.systole.node.snapshots.SnapshotQuery.Order;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.why.PlanExplainer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds and explains the last plan that changed a resource or fenced a node. */
final class DecisionFinder {

  /** How many plans per node are searched for the beginning of a change, such as a move. */
  private static final int MAX_SEARCHED = 50;

  private static final int MAX_LISTED = 5;
  private static final int MAX_STEPS = 20;
  private static final int MAX_DEPARTURES = 3;

  /** If more time passes between two plans, they do not belong to the same move or change. */
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(30);

  private final PastSnapshot past;
  private final Optional<String> onNode;
  private final PlanFromSnapshot then;
  private final String subject;
  private final List<String> notes = new ArrayList<>();

  DecisionFinder(PastSnapshot past, String name, Optional<String> onNode) {
    this.past = past;
    this.onNode = onNode;
    this.then = PlanFromSnapshot.of(past.snapshot());
    Node node = then.explained().cluster().node(name);
    this.subject =
        node == null || PlanExplainer.find(then.explained(), name) != null ? name : node.name();
  }

  PastReasons reasons() throws AdminException {
    long millis = past.time().toEpochMilli();
    List<SnapshotEntry> plans =
        plans(SnapshotQuery.span(0, millis), Order.NEWEST_FIRST, MAX_SEARCHED);
    Optional<Source> next =
        plans(SnapshotQuery.span(millis + 1, Long.MAX_VALUE), Order.OLDEST_FIRST, 1).stream()
            .findFirst()
            .map(SnapshotEntry::source);
    Optional<PastReasons.Decision> decision = decision(plans);
    Source basis = past.kept().source();
    boolean told =
        decision
            .map(PastReasons.Decision::plan)
            .filter(plan -> plan.node().equals(basis.node()) && plan.name().equals(basis.name()))
            .isPresent();
    Optional<Reasons> state = Optional.empty();
    if (!knows(then.explained()) && (decision.isPresent() || next.isPresent())) {
      notes.add("The configuration of that time has no '" + subject + "'.");
    } else if (!told) {
      state = Optional.of(explain(past.snapshot(), then.explained(), onNode));
      noteIfUnfaithful(then, basis);
    }
    ImmutableList<Source> listed =
        plans.stream().limit(MAX_LISTED).map(SnapshotEntry::source).collect(toImmutableList());
    return new PastReasons(past.moment(notes), state, decision, listed.reverse(), next);
  }

  /**
   * Counts how many of the newest plans work toward the same goal. For example, one plan may begin
   * a move, and the next may contain only the remaining start. Only the first plan explains why the
   * resource moved. A restart or fencing counts as one plan, as the newest plan still explains it.
   *
   * @param plans at least one plan, the newest first, with only the steps of one resource or node
   */
  static int lengthOfChange(List<SnapshotEntry> plans) {
    int length = 1;
    while (length < plans.size() && continues(plans.get(length - 1), plans.get(length))) {
      length++;
    }
    return length;
  }

  private static boolean continues(SnapshotEntry later, SnapshotEntry earlier) {
    Set<String> goals = goals(later);
    return !goals.contains("")
        && !goals.contains(Snapshot.Decision.FENCED)
        && goals(earlier).containsAll(goals)
        && Duration.between(earlier.time(), later.time()).compareTo(LONGEST_PAUSE) <= 0;
  }

  private static Set<String> goals(SnapshotEntry plan) {
    return plan.summary().decisions().stream()
        .map(Snapshot.Decision::goal)
        .collect(Collectors.toSet());
  }

  private List<SnapshotEntry> plans(ImmutableRangeSet<Long> millis, Order order, int limit)
      throws AdminException {
    return past.archive()
        .list(new SnapshotQuery(millis, false, Optional.of(subject), order, limit));
  }

  /** If the latest change, such as a move, spans several plans, explains the oldest readable. */
  private Optional<PastReasons.Decision> decision(List<SnapshotEntry> plans) throws AdminException {
    if (plans.isEmpty()) {
      return Optional.empty();
    }
    for (SnapshotEntry plan : plans.subList(0, lengthOfChange(plans)).reversed()) {
      Optional<Snapshot> read = past.archive().read(plan);
      if (read.isPresent()) {
        PlanFromSnapshot replay = PlanFromSnapshot.of(read.get());
        noteIfUnfaithful(replay, plan.source());
        return knows(replay.explained())
            ? Optional.of(decision(plan, read.get(), replay.explained()))
            : Optional.empty();
      }
    }
    return Optional.empty();
  }

  private PastReasons.Decision decision(SnapshotEntry kept, Snapshot snapshot, Plan plan)
      throws AdminException {
    Optional<String> on = onNode.filter(name -> plan.cluster().node(name) != null);
    Reasons reasons = explain(snapshot, plan, on);
    List<String> left =
        reasons.steps().stream()
            .filter(step -> reasons.resource().isPresent() && !step.from().equals(step.to()))
            .filter(step -> step.to().isPresent() && step.kind() != Step.Kind.FENCE)
            .flatMap(step -> step.from().stream())
            .distinct()
            .limit(MAX_DEPARTURES)
            .toList();
    ImmutableList.Builder<String> departure = ImmutableList.builder();
    for (String node : left) {
      explain(snapshot, plan, Optional.of(node)).answer().stream()
          .filter(sentence -> !reasons.answer().contains(sentence))
          .forEach(departure::add);
    }
    return new PastReasons.Decision(withFencings(kept, snapshot), departure.build(), reasons);
  }

  /** Reduces a plan to the steps the user asked about. Fencings stay, as they often cause them. */
  private Source withFencings(SnapshotEntry kept, Snapshot snapshot) {
    ImmutableList<Snapshot.Decision> shown =
        snapshot.summary().decisions().stream()
            .filter(one -> one.isFencing() || one.subjects().contains(subject))
            .limit(MAX_STEPS)
            .collect(toImmutableList());
    return new SnapshotEntry(kept.node(), kept.name(), snapshot.summary().shortened(shown))
        .source();
  }

  private boolean knows(Plan plan) {
    return PlanExplainer.find(plan, subject) != null || plan.cluster().node(subject) != null;
  }

  private Reasons explain(Snapshot snapshot, Plan plan, Optional<String> on) throws AdminException {
    return Reasons.of(
        plan, Progress.of(PlanFromSnapshot.dated(snapshot), Origin.LIVE, List.of()), subject, on);
  }

  private void noteIfUnfaithful(PlanFromSnapshot replay, Source plan) {
    if (!replay.faithful()) {
      notes.add(
          "This version plans otherwise than the DC did in "
              + plan.name()
              + ". The steps are those of the DC, and the reasons those of this version.");
    }
  }
}
