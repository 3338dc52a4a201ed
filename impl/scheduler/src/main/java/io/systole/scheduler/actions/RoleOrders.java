package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.Relation.ORDERED;
import static io.systole.scheduler.preferences.Relation.UNRUNNABLE_FIRST_BLOCKS;

import io.systole.scheduler.state.Resource;

/** In which order a collective resource as a whole changes roles. */
final class RoleOrders {

  private RoleOrders() {}

  static void add(ActionsBuilder actions, Resource whole) {
    int order = Order.bits(ORDERED);
    actions.order(whole, "demoted", whole, "stop", order);
    actions.order(whole, "running", whole, "promote", Order.bits(UNRUNNABLE_FIRST_BLOCKS));
    actions.order(whole, "stopped", whole, "promote", order);
    actions.order(whole, "demoted", whole, "start", order);
    actions.order(whole, "demote", whole, "demoted", order);
    actions.order(whole, "demoted", whole, "promote", order);
  }

  /**
   * A group that is half promoted does not count as promoted. So a blocked demotion of a member has
   * to block the promotions of its clone by itself.
   */
  static void addForMembers(ActionsBuilder actions) {
    for (Resource member : actions.cluster.resources()) {
      Resource group = member.parent();
      if (group != null && group.isGroup() && member.top().promotable()) {
        Order.End promotions = Order.End.of(member.top(), "promote", 0);
        actions.table.of(member, "demote", 0).stream()
            .filter(demote -> !demote.optional)
            .forEach(demote ->
                actions.order(Order.End.only(demote), promotions, UNRUNNABLE_FIRST_BLOCKS));
      }
    }
  }
}
