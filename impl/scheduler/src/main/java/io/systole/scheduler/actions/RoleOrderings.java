package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;
import static io.systole.scheduler.preferences.OrderingRelation.UNRUNNABLE_FIRST_BLOCKS;
import static java.util.Objects.requireNonNull;

import io.systole.kernel.Task;
import io.systole.scheduler.state.Resource;
import java.util.stream.Stream;

/** The orderings between the role changes of a collective resource as a whole. */
final class RoleOrderings {

  private RoleOrderings() {}

  static void add(ActionsBuilder actions, Resource whole) {
    int order = Ordering.bits(ORDERED);
    actions.order(whole, Task.DEMOTED, whole, Task.STOP, order);
    actions.order(whole, Task.STARTED, whole, Task.PROMOTE, Ordering.bits(UNRUNNABLE_FIRST_BLOCKS));
    actions.order(whole, Task.STOPPED, whole, Task.PROMOTE, order);
    actions.order(whole, Task.DEMOTED, whole, Task.START, order);
    actions.order(whole, Task.DEMOTE, whole, Task.DEMOTED, order);
    actions.order(whole, Task.DEMOTED, whole, Task.PROMOTE, order);
  }

  /**
   * Blocks all promotions of a clone if a needed demotion can't run, since the old primary then
   * stays promoted. Pacemaker lacks this block, and also counts a partly demoted group as
   * unpromoted.
   */
  static void addForDemotions(ActionsBuilder actions) {
    for (Resource member : actions.cluster.resources()) {
      if (member.isPrimitive() && member.top().promotable()) {
        actions.table.of(member, Task.DEMOTE, 0).stream()
            .filter(demote -> !demote.optional)
            .forEach(demote ->
                promotions(actions, member)
                    .forEach(promotion ->
                        actions.order(
                            Ordering.End.only(demote), promotion, UNRUNNABLE_FIRST_BLOCKS)));
      }
    }
  }

  private static Stream<Ordering.End> promotions(ActionsBuilder actions, Resource member) {
    if (requireNonNull(member.parent()).isGroup()) {
      return Stream.of(Ordering.End.of(member.top(), Task.PROMOTE));
    }
    return member
        .top()
        .primitives()
        .flatMap(one -> actions.table.of(one, Task.PROMOTE, 0).stream())
        .filter(promote -> !promote.optional)
        .map(Ordering.End::only);
  }
}
