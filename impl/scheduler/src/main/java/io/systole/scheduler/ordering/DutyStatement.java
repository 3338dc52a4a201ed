package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.history.Duty;
import io.systole.kernel.NodeName;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets a plan store its duties when it begins, and remove them when it ends.
 *
 * <p>Spec: {@code Plans} and {@code Finishes} of Duties.
 */
final class DutyStatement {

  private static final Comparator<Action> BY_INSTANCE =
      Comparator.comparingInt(action -> requireNonNull(action.resource()).instance());

  private final Agenda agenda;
  private final List<Duty> notifications = new ArrayList<>();
  private final List<Action> discharges = new ArrayList<>();
  private final List<Action> afterStoring = new ArrayList<>();

  /** The duties that this plan cannot do, as in maintenance. They outlast it. */
  private final List<Duty> postponed = new ArrayList<>();

  DutyStatement(Agenda agenda) {
    this.agenda = agenda;
  }

  /** Notifications are owed until these orders have entries, which then show the rest. */
  Action oweUntil(List<Duty> duties, List<Action> orders) {
    Action point = agenda.ledger.discharge(duties, orders);
    notifications.addAll(duties);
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

  /** Adds the actions for the plan's changes of roles, and for the notifications that it owes. */
  void add() {
    Duties inherited = agenda.duties();
    Map<String, Duty> steps = new LinkedHashMap<>();
    List<Action> last = new ArrayList<>(discharges);
    for (Action action :
        ImmutableList.sortedCopyOf(
            BY_INSTANCE, agenda.all(one -> !agenda.ordered.isOwed(one) && duty(one).isPresent()))) {
      duty(action).ifPresent(duty -> steps.put(duty.id(), duty));
      last.add(action);
    }
    List<Duty> duties = new ArrayList<>(notifications);
    duties.addAll(
        inherited.restated(
            agenda.cluster, agenda.ordered.actions().preferences(), List.copyOf(steps.values())));
    agenda.all(Action::isFencing).forEach(fencing -> ofGuest(fencing).forEach(duties::add));
    List<Duty> stored = Duties.stored(agenda.cluster);
    boolean owesAny = !duties.isEmpty();
    postpone(
        stored.stream().filter(one -> isUnplannedFencing(one) && !duties.contains(one)).toList());
    duties.addAll(postponed);
    if (!ImmutableSet.copyOf(duties).equals(ImmutableSet.copyOf(stored))) {
      Action storing = agenda.ledger.store(duties, List.of());
      agenda.order(storing, afterStoring.stream());
      last.add(storing);
    }
    boolean reviews = stored.stream().anyMatch(one -> one.task() == Duty.Task.REVIEW);
    Optional<Duty> any =
        Stream.concat(steps.values().stream(), inherited.open().stream()).findFirst();
    if (any.isPresent() && !reviews) {
      askForReview(any.get(), last);
    } else if (owesAny) {
      agenda.ledger.store(postponed, last);
    }
  }

  private boolean isUnplannedFencing(Duty duty) {
    Resource machine = agenda.cluster.resource(duty.resource());
    Node host = agenda.cluster.node(duty.node().value());
    return duty.task() == Duty.Task.FENCE
        && machine != null
        && host != null
        && machine.status().running().contains(host)
        && Duties.lastCall(machine, host).equals(duty.lastCall());
  }

  /** The duties to fence a guest, which end with any later call of its machine. */
  private static Stream<Duty> ofGuest(Action fencing) {
    return requireNonNull(fencing.node()).machine().stream()
        .flatMap(machine ->
            machine.status().running().stream()
                .filter(host -> NodeName.isValid(host.name()))
                .map(host -> duty(machine, host, Duty.Task.FENCE)));
  }

  private static Duty duty(Resource resource, Node node, Duty.Task task) {
    return new Duty(
        resource.nameOnNodes(),
        new NodeName(node.name()),
        task,
        Duties.lastCall(resource, node),
        "");
  }

  /**
   * A fresh plan finds what this one could not foresee, or has put off. No review follows a review,
   * so a cluster whose plans never become empty is not restarted without a pause.
   */
  private void askForReview(Duty any, List<Action> last) {
    Duty review = new Duty(any.resource(), any.node(), Duty.Task.REVIEW, "", "");
    agenda.ledger.replan(
        any.node(),
        "duties_done_0",
        List.of(
            agenda.ledger.store(
                Stream.concat(postponed.stream(), Stream.of(review)).toList(), last)));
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
    Optional<Duty.Task> task =
        switch (action.task()) {
          case "demote" -> Optional.of(Duty.Task.DEMOTE);
          case "stop" -> Optional.of(Duty.Task.STOP);
          case "start" -> Optional.of(Duty.Task.START);
          case "promote" -> Optional.of(Duty.Task.PROMOTE);
          case "migrate_from" -> Optional.of(Duty.Task.MIGRATE);
          default -> Optional.empty();
        };
    return task.map(one -> duty(resource, node, one));
  }
}
