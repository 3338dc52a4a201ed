package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.Map;

/**
 * A peer's offer of one of its devices, in reply to a query.
 *
 * @param priority a device with a greater priority is preferred
 * @param verified whether the device's resource is started on the peer, so a monitor checks it
 * @param unfences whether this device has to unfence each node that joins
 * @param budgets how long each offered action may take, including its delay and retries
 */
public record Offer(
    String device,
    int priority,
    boolean verified,
    boolean unfences,
    ImmutableSortedMap<FencingAction, Duration> budgets) {

  public Offer(
      String device,
      int priority,
      boolean verified,
      ImmutableSortedMap<FencingAction, Duration> budgets) {
    this(device, priority, verified, false, budgets);
  }

  public Offer {
    if (budgets.values().stream().anyMatch(Duration::isNegative)) {
      throw new IllegalArgumentException("device " + device + " has a negative time: " + budgets);
    }
  }

  /**
   * Describes which actions {@code device} can run for an operation, and how long they may take. A
   * reboot must not give the node its storage back. So for a reboot, a device that only cuts off
   * storage does not offer {@code on}.
   *
   * @param self the peer that makes the offer
   */
  static Offer of(FenceDevice device, FencingRecord operation, NodeName self) {
    Aim aim = operation.aim();
    ImmutableSortedMap.Builder<FencingAction, Duration> budgets = ImmutableSortedMap.naturalOrder();
    for (Map.Entry<FencingAction, ActionTerms> entry : device.actions().entrySet()) {
      if (entry.getKey() != FencingAction.ON || mayTurnOn(device, aim, self)) {
        ActionTerms terms = entry.getValue().within(operation.timeout());
        budgets.put(entry.getKey(), device.delay().of(aim.target()).max().plus(terms.timeout()));
      }
    }
    return new Offer(
        device.id(),
        device.priority(),
        device.verified(),
        device.unfencing() == Unfencing.BY_ANY_NODE || device.unfencing() == Unfencing.BY_TARGET,
        budgets.buildOrThrow());
  }

  private static boolean mayTurnOn(FenceDevice device, Aim aim, NodeName self) {
    if (aim.action() != FencingAction.ON) {
      return device.restores() && !device.unfencing().needsTarget();
    }
    return !device.unfencing().needsTarget() || aim.target().equals(self);
  }

  /** Whether the device can do {@code action}. {@code off} can stand in for a reboot. */
  boolean can(FencingAction action) {
    return budgets.containsKey(action)
        || (action == FencingAction.REBOOT && budgets.containsKey(FencingAction.OFF));
  }

  FencingAction mapped(FencingAction action) {
    return budgets.containsKey(action) ? action : FencingAction.OFF;
  }
}
