package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Streams;
import io.systole.cib.history.Duty;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.preferences.FailedPrimaries;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds two steps to a plan. At the beginning, the DC writes the planned operations into the ledger
 * as duties. At the end, the DC removes those duties.
 *
 * <p>Spec: {@code Plans} and {@code Finishes} of Duties.
 */
final class DutyRecorder {

  private final LivePlanActions live;
  private final List<Duty> groundless = new ArrayList<>();
  private final List<Action> discharges = new ArrayList<>();
  private final List<Action> afterStoring = new ArrayList<>();

  /** The duties that this plan cannot fulfil, as in maintenance. They stay in the ledger. */
  private final List<Duty> postponed = new ArrayList<>();

  DutyRecorder(LivePlanActions live) {
    this.live = live;
  }

  /** Keeps duties in the ledger until the given actions have run. */
  Action oweUntil(List<Duty> duties, List<Action> orderings) {
    Action point = live.ledger.discharge(duties, orderings);
    groundless.addAll(duties);
    discharges.add(point);
    storeBefore(point);
    return point;
  }

  void postpone(List<Duty> duties) {
    postponed.addAll(duties);
  }

  void storeBefore(Action action) {
    afterStoring.add(action);
  }

  /** Adds the actions that store this plan's duties in the ledger, and later remove them. */
  void add() {
    addForPrimaries();
    Duties inherited = live.duties();
    Map<String, Duty> steps = new LinkedHashMap<>();
    ListMultimap<String, Action> actions = MultimapBuilder.hashKeys().arrayListValues().build();
    List<Action> last = new ArrayList<>(discharges);
    for (Action action :
        ImmutableList.sortedCopyOf(
            inOrder(), live.all(one -> !live.ordered.isOwed(one) && duty(one).isPresent()))) {
      Duty duty = duty(action).orElseThrow();
      steps.put(duty.id(), duty);
      actions.put(duty.id(), action);
      last.add(action);
    }
    List<Duty> duties = new ArrayList<>(groundless);
    duties.addAll(
        inherited.restated(
            live.cluster, live.ordered.actions().preferences(), List.copyOf(steps.values())));
    askForEarlyReviews(duties, actions);
    endedGuests().flatMap(DutyRecorder::ofGuest).forEach(duties::add);
    List<Duty> stored = Duties.stored(live.cluster);
    boolean owesAny = !duties.isEmpty();
    last.addAll(live.all(this::completesSteps));
    postpone(
        stored.stream().filter(one -> isUnplannedFencing(one) && !duties.contains(one)).toList());
    duties.addAll(postponed);
    if (!ImmutableSet.copyOf(duties).equals(ImmutableSet.copyOf(stored))) {
      Action storing = live.ledger.store(duties, List.of());
      live.order(storing, afterStoring.stream());
      last.add(storing);
    }
    List<LedgerEntry> running =
        live.underWay.entries().stream()
            .filter(one -> one.call().hasEffect() && live.underWay.runs(one))
            .toList();
    running.forEach(one -> last.add(live.ledger.begun(one)));
    Optional<Duty> any =
        Streams.concat(
                steps.values().stream(),
                inherited.open().stream(),
                running.stream()
                    .map(LedgerEntry::call)
                    .map(one -> new Duty(one.resource(), one.node(), Duty.Kind.REVIEW, "", "")))
            .findFirst();
    if (any.isPresent() && !Duties.isReview(live.cluster)) {
      askForReview(any.get(), last);
    } else if (owesAny) {
      live.ledger.store(postponed, last);
    }
  }

  /**
   * Stores the duties by which {@code hold-failed-primary} tracks primaries. A primary that
   * vanishes while its {@code RESIGN} duty exists counts as failed. So that duty is removed right
   * after a demotion, before the node can shut down.
   */
  private void addForPrimaries() {
    Map<String, Duty> lasting = new LinkedHashMap<>();
    for (Duty duty : live.dutiesOfPrimaries()) {
      List<Action> demotions = duty.task() == Duty.Kind.RESIGN ? demotions(duty) : List.of();
      if (demotions.isEmpty()) {
        lasting.put(duty.id(), duty);
        awaitProbe(duty);
      } else {
        Action _ = oweUntil(List.of(duty), demotions);
      }
    }
    for (Action promotion : live.all(one -> one.is(Task.PROMOTE) && live.isOrder(one))) {
      FailedPrimaries.ofPromotion(
              requireNonNull(promotion.resource()), requireNonNull(promotion.node()))
          .filter(duty -> groundless.stream().noneMatch(one -> one.id().equals(duty.id())))
          .ifPresent(duty -> lasting.putIfAbsent(duty.id(), duty));
    }
    postpone(List.copyOf(lasting.values()));
  }

  /**
   * Makes the DC plan again after the probe of a primary that has {@code hold-failed-primary}. If
   * the probe shows a failure, the next plan must ban the clone from that node.
   */
  private void awaitProbe(Duty primary) {
    Node node = live.cluster.node(primary.node().value());
    if (primary.task() != Duty.Kind.RESIGN || node == null) {
      return;
    }
    List<Action> probes =
        Stream.concat(
                live.of(primary.resource(), node)
                    .filter(
                        one -> one.is(Task.MONITOR) && one.interval() == 0 && live.isOrder(one)),
                begun(primary, LedgerEntry.Call::isProbe))
            .toList();
    if (!probes.isEmpty()) {
      Action verdict = live.ledger.replan(primary.node(), primary.id() + "_probed_0", probes);
      live.order(verdict, live.of(primary.resource(), node).filter(Action::activates));
    }
  }

  private Stream<Action> begun(Duty primary, Predicate<LedgerEntry.Call> kind) {
    return live.underWay.entries().stream()
        .filter(one -> live.underWay.runs(one) && kind.test(one.call()))
        .filter(one -> one.call().resource().equals(primary.resource()))
        .filter(one -> NodeName.same(one.call().node().value(), primary.node().value()))
        .map(live.ledger::begun);
  }

  private List<Action> demotions(Duty primary) {
    String id = Duty.id(primary.resource(), Task.DEMOTE.word(), primary.node().value());
    return Stream.concat(
            live
                .all(one ->
                    live.isOrder(one) && duty(one).filter(its -> its.id().equals(id)).isPresent())
                .stream(),
            begun(primary, call -> call.is(Task.DEMOTE)))
        .toList();
  }

  /** Sorts actions as their duties are stored, since instance numbers vary between plans. */
  private Comparator<Action> inOrder() {
    return Comparator.<Action>comparingInt(
            action -> live.duties().place(duty(action).orElseThrow()))
        .thenComparingInt(action -> requireNonNull(action.resource()).instance());
  }

  /** Whether the duties must stay until this action ends, though it is not stored as a duty. */
  private boolean completesSteps(Action action) {
    return action.isFencing()
        || (live.isOrder(action)
            && (action.is(Task.NOTIFY) || action.is(Task.RELOAD_AGENT) || action.interval() > 0));
  }

  private boolean isUnplannedFencing(Duty duty) {
    Resource machine = live.cluster.resource(duty.resource());
    Node host = live.cluster.node(duty.node().value());
    return duty.task() == Duty.Kind.FENCE
        && machine != null
        && host != null
        && machine.status().running().contains(host)
        && Duties.lastCall(machine, host).equals(duty.lastCall())
        && live.cluster.nodes().stream().noneMatch(guest -> isConnected(guest, machine));
  }

  private static boolean isConnected(Node guest, Resource machine) {
    return guest.machine().equals(Optional.of(machine))
        && guest.online()
        && !requireNonNull(guest.connection()).status().failed();
  }

  /** The guests that the plan fences, or whose VM is stopped because the connection failed. */
  private Stream<Node> endedGuests() {
    ImmutableSet<Resource> stopped =
        live.all(one -> one.is(Task.STOP) && live.isOrder(one)).stream()
            .map(one -> requireNonNull(one.resource()))
            .filter(one -> !one.status().mustStopOn().isEmpty())
            .collect(ImmutableSet.toImmutableSet());
    return Stream.concat(
            live.all(Action::isFencing).stream().map(one -> requireNonNull(one.node())),
            live.cluster.nodes().stream()
                .filter(guest -> guest.machine().filter(stopped::contains).isPresent())
                .filter(guest -> requireNonNull(guest.connection()).status().failed()))
        .distinct();
  }

  /**
   * Creates the duties to fence a guest by stopping its VM or container. Such a duty ends with that
   * resource's next operation, or when the guest is connected again.
   *
   * <p>A container may run on a remote node. A clean-up can make that node look offline although it
   * is healthy. So on an offline remote node, the duty is created only if the guest's connection
   * failed.
   */
  private static Stream<Duty> ofGuest(Node guest) {
    return guest.machine().stream()
        .flatMap(machine ->
            machine.status().running().stream()
                .filter(host -> NodeName.isValid(host.name()))
                .filter(host ->
                    host.isMember()
                        || host.online()
                        || requireNonNull(guest.connection()).status().failed())
                .map(host -> duty(machine, host, Duty.Kind.FENCE)));
  }

  private static Duty duty(Resource resource, Node node, Duty.Kind task) {
    return new Duty(
        resource.nameOnNodes(),
        new NodeName(node.name()),
        task,
        Duties.lastCall(resource, node),
        "");
  }

  /**
   * Makes the DC plan once more after this plan, for unforeseen or postponed work. That extra plan,
   * the review, requests no further one. Otherwise planning could go on for ever.
   */
  private void askForReview(Duty any, List<Action> last) {
    Duty review = new Duty(any.resource(), any.node(), Duty.Kind.REVIEW, "", "");
    live.ledger.replan(
        any.node(),
        "duties_done_0",
        List.of(
            live.ledger.store(
                Stream.concat(postponed.stream(), Stream.of(review)).toList(), last)));
  }

  /**
   * Makes the DC plan again as soon as one family has recovered, without waiting for other
   * families. A family requests this check of its result with a {@code REVIEW} duty.
   *
   * @param actions the planned actions, by the ids of their duties
   */
  private void askForEarlyReviews(List<Duty> duties, ListMultimap<String, Action> actions) {
    ImmutableListMultimap<String, Duty> families = Multimaps.index(duties, Duty::grounds);
    for (Duty review : Iterables.filter(duties, one -> one.task() == Duty.Kind.REVIEW)) {
      List<Action> own =
          families.get(review.grounds()).stream()
              .flatMap(one -> actions.get(one.id()).stream())
              .toList();
      if (own.stream().anyMatch(live::isOrder) && own.size() < actions.size()) {
        live.ledger.replan(review.node(), review.resource() + "_recovered_0", own);
      }
    }
  }

  private static Optional<Duty> duty(Action action) {
    Resource resource = action.resource();
    Node node = action.node();
    if (resource == null
        || node == null
        || !resource.isPrimitive()
        || !NodeName.isValid(node.name())) {
      return Optional.empty();
    }
    Optional<Duty.Kind> task =
        switch (action.task()) {
          case DEMOTE -> Optional.of(Duty.Kind.DEMOTE);
          case STOP -> Optional.of(Duty.Kind.STOP);
          case START -> Optional.of(Duty.Kind.START);
          case PROMOTE -> Optional.of(Duty.Kind.PROMOTE);
          case MIGRATE_TO, MIGRATE_FROM -> Optional.of(Duty.Kind.MIGRATE);
          default -> Optional.empty();
        };
    return task.map(one -> duty(resource, node, one));
  }
}
