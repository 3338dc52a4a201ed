package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.FIRST_IMPLIES_THEN_GRAPHED;
import static io.systole.scheduler.preferences.OrderingRelation.GUEST_ALLOWED;
import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;
import static io.systole.scheduler.preferences.OrderingRelation.THEN_IMPLIES_FIRST;
import static io.systole.scheduler.preferences.OrderingRelation.THEN_IMPLIES_FIRST_GRAPHED;
import static io.systole.scheduler.preferences.OrderingRelation.UNRUNNABLE_FIRST_BLOCKS;

import io.systole.kernel.Task;
import io.systole.scheduler.state.BundleReplica;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import io.systole.scheduler.state.Role;
import org.jspecify.annotations.Nullable;

/** The orderings between a bundle, its containers, and the other parts of each replica. */
final class BundleOrderings {

  private static final int SHOWS_FIRST = Ordering.bits(THEN_IMPLIES_FIRST_GRAPHED);
  private static final int SHOWS_THEN = Ordering.bits(FIRST_IMPLIES_THEN_GRAPHED);

  private final ActionsBuilder actions;

  BundleOrderings(ActionsBuilder actions) {
    this.actions = actions;
  }

  void add(Resource bundle) {
    Resource content = bundle.content();
    if (content != null) {
      actions.order(
          bundle,
          Task.START,
          content,
          Task.START,
          anyNew(content) ? SHOWS_FIRST : Ordering.bits(ORDERED));
      actions.order(bundle, Task.STOP, content, Task.STOP, SHOWS_FIRST);
      actions.order(content, Task.STARTED, bundle, Task.STARTED, SHOWS_THEN);
      actions.order(content, Task.STOPPED, bundle, Task.STOPPED, SHOWS_THEN);
    }
    for (BundleReplica replica : bundle.replicas()) {
      addContainer(bundle, replica);
      Resource address = replica.address();
      if (address != null) {
        addAddress(address, replica.container());
      }
    }
    if (content != null && content.promotable()) {
      addRoles(bundle, content);
    }
  }

  private boolean anyNew(Resource content) {
    return content.children().stream()
        .anyMatch(i -> actions.assignment.node(i) != null && isNewOrRecovered(i));
  }

  private static boolean isNewOrRecovered(Resource instance) {
    ResourceStatus status = instance.status();
    return status.running().isEmpty() || (status.failed() && status.role() != Role.PROMOTED);
  }

  private void addContainer(Resource bundle, BundleReplica replica) {
    Resource container = replica.container();
    @Nullable Resource instance = replica.instance();
    actions.order(
        bundle,
        Task.START,
        container,
        Task.START,
        SHOWS_FIRST | Ordering.bits(UNRUNNABLE_FIRST_BLOCKS));
    if (instance != null) {
      actions.order(bundle, Task.STOP, instance, Task.STOP, SHOWS_FIRST);
    }
    actions.order(bundle, Task.STOP, container, Task.STOP, SHOWS_FIRST);
    actions.order(container, Task.START, bundle, Task.STARTED, SHOWS_THEN);
    actions.order(container, Task.STOP, bundle, Task.STOPPED, SHOWS_THEN);
  }

  private void addAddress(Resource address, Resource container) {
    actions.order(
        address,
        Task.START,
        container,
        Task.START,
        Ordering.bits(UNRUNNABLE_FIRST_BLOCKS, GUEST_ALLOWED));
    actions.order(
        container, Task.STOP, address, Task.STOP, Ordering.bits(THEN_IMPLIES_FIRST, GUEST_ALLOWED));
  }

  private void addRoles(Resource bundle, Resource content) {
    actions.order(bundle, Task.STOPPED, bundle, Task.START, Ordering.bits(ORDERED));
    RoleOrderings.add(actions, bundle);
    actions.order(content, Task.DEMOTED, bundle, Task.DEMOTED, SHOWS_THEN);
    actions.order(bundle, Task.DEMOTE, content, Task.DEMOTE, SHOWS_FIRST);
    actions.order(content, Task.PROMOTED, bundle, Task.PROMOTED, SHOWS_THEN);
    actions.order(bundle, Task.PROMOTE, content, Task.PROMOTE, SHOWS_FIRST);
  }
}
