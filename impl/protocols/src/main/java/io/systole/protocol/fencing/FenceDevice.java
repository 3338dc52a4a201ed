package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.cib.options.FencingOption;
import io.systole.cib.options.OptionValues;
import io.systole.kernel.NodeName;
import java.util.Map;

/**
 * A device as the controller configured it on this node.
 *
 * @param id of the resource in the CIB
 * @param agent the program that speaks to the device
 * @param parameters what the agent is given
 * @param hosts which nodes it can fence
 * @param actions what it can do and how; an action that is missing cannot be done
 * @param delay before it stops a node
 * @param priority greater is preferred
 * @param actionLimit how many agents of this device may run at once on this node, 0 for any number
 * @param verified whether the device runs on this node, so that a monitor shows that it is
 *     reachable from here
 * @param restores whether it may turn a node on again that a reboot has turned off. A power switch
 *     may, unless its action for a reboot is {@code off}. A storage switch may not: the node could
 *     still be writing.
 * @param unfencing whether it lets nodes in that have joined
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

  /** The terms that apply unless the configuration sets others. */
  public static final ActionTerms DEFAULT_TERMS =
      new ActionTerms(
          OptionValues.NONE.duration(FencingOption.OFF_TIMEOUT),
          OptionValues.NONE.integer(FencingOption.OFF_RETRIES),
          false);

  /** A device that does not let nodes in. */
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

  /** A device that does everything by its agent's own words, in the usual time. */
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

  /** This device, running on this node or not. */
  public FenceDevice verified(boolean newVerified) {
    return withVerified(newVerified);
  }

  /** This device able to do these actions alone. */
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

  /** Whether it can do {@code action}. A device that cannot reboot a node turns it off. */
  public boolean can(FencingAction action) {
    return actions.containsKey(action)
        || (action == FencingAction.REBOOT && actions.containsKey(FencingAction.OFF));
  }
}
