package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.cib.options.FencingOption;
import io.systole.cib.options.OptionValues;
import io.systole.kernel.NodeName;
import java.util.Map;

/**
 * A fence device as the controller configured it on this node.
 *
 * @param id the id of the device's resource in the CIB
 * @param agent the program that controls the device
 * @param hosts the nodes that the device can fence
 * @param actions the supported actions, with their timeouts and attempts
 * @param delay the wait before the device fences a node
 * @param priority a device with a greater priority is preferred
 * @param actionLimit how many agents of this device may run at once on this node, 0 for any number
 * @param verified whether the device's resource is started here, so a monitor checks the device
 * @param restores whether a reboot may run {@code on} after {@code off}. True for a power switch,
 *     unless it is configured to leave nodes off. False for a storage switch: the fenced node keeps
 *     running, and would write to the storage again.
 * @param unfencing whether and how the device unfences nodes that have joined
 */
@RecordBuilder
public record FenceDevice(
    String id,
    String agent,
    ImmutableSortedMap<String, String> parameters,
    DeviceHosts hosts,
    ImmutableSortedMap<FencingAction, ActionTerms> actions,
    DelayRange delay,
    int priority,
    int actionLimit,
    boolean verified,
    boolean restores,
    Unfencing unfencing)
    implements FenceDeviceBuilder.With {

  /** The timeout and attempts that apply unless the configuration sets others. */
  public static final ActionTerms DEFAULT_TERMS =
      new ActionTerms(
          OptionValues.NONE.duration(FencingOption.OFF_TIMEOUT),
          OptionValues.NONE.integer(FencingOption.OFF_RETRIES),
          false);

  public FenceDevice(
      String id,
      String agent,
      ImmutableSortedMap<String, String> parameters,
      DeviceHosts hosts,
      ImmutableSortedMap<FencingAction, ActionTerms> actions,
      DelayRange delay,
      int priority,
      int actionLimit,
      boolean verified,
      boolean restores) {
    this(
        id,
        agent,
        parameters,
        hosts,
        actions,
        delay,
        priority,
        actionLimit,
        verified,
        restores,
        Unfencing.NONE);
  }

  /** A device for these nodes that supports all actions, with default settings. */
  public static FenceDevice simple(String id, NodeName... nodes) {
    ImmutableSortedMap.Builder<FencingAction, ActionTerms> actions =
        ImmutableSortedMap.naturalOrder();
    for (FencingAction action : FencingAction.values()) {
      actions.put(action, DEFAULT_TERMS);
    }
    return new FenceDevice(
        id,
        "fence_" + id,
        ImmutableSortedMap.of(),
        DeviceHosts.of(nodes),
        actions.buildOrThrow(),
        DelayRange.NONE,
        0,
        1,
        false,
        true);
  }

  public FenceDevice verified(boolean newVerified) {
    return withVerified(newVerified);
  }

  public FenceDevice only(FencingAction... able) {
    ImmutableSortedSet<FencingAction> kept = ImmutableSortedSet.copyOf(able);
    ImmutableSortedMap.Builder<FencingAction, ActionTerms> left = ImmutableSortedMap.naturalOrder();
    for (Map.Entry<FencingAction, ActionTerms> entry : actions.entrySet()) {
      if (kept.contains(entry.getKey())) {
        left.put(entry);
      }
    }
    return withActions(left.buildOrThrow());
  }

  /** Whether the device supports the action. {@code off} can stand in for a reboot. */
  public boolean can(FencingAction action) {
    return actions.containsKey(action)
        || (action == FencingAction.REBOOT && actions.containsKey(FencingAction.OFF));
  }
}
