package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;

/**
 * The abilities of fence agents, according to their metadata. An agent with unknown metadata is
 * assumed to support all actions, so that fencing is still attempted.
 *
 * @param actions the supported actions, by agent name
 * @param unfencing the agents whose metadata marks {@code on} as automatic. They cut a node off
 *     from its storage or network, and the cluster unfences the node when it has joined.
 * @param onTarget the agents whose metadata requires the target itself to run {@code on}
 */
public record AgentAbilities(
    ImmutableSortedMap<String, ImmutableSortedSet<String>> actions,
    ImmutableSortedSet<String> unfencing,
    ImmutableSortedSet<String> onTarget) {

  /** The value to use before any agent's metadata has been read. */
  public static final AgentAbilities UNKNOWN =
      new AgentAbilities(ImmutableSortedMap.of(), ImmutableSortedSet.of(), ImmutableSortedSet.of());

  public AgentAbilities(
      ImmutableSortedMap<String, ImmutableSortedSet<String>> actions,
      ImmutableSortedSet<String> unfencing) {
    this(actions, unfencing, ImmutableSortedSet.of());
  }

  boolean can(String agent, String action) {
    ImmutableSortedSet<String> known = actions.get(agent);
    return known == null || known.contains(action);
  }

  /**
   * Whether the agent is known to switch power, not access to storage. A reboot can be done as
   * {@code off} and then {@code on}. With a storage agent, {@code on} would let the fenced but
   * running node write again and destroy data. So an unknown agent yields false.
   */
  boolean switchPower(String agent) {
    return actions.containsKey(agent) && !unfencing.contains(agent);
  }

  /**
   * Returns how a device with this agent unfences a node, if it does so at all.
   *
   * @param provided whether the device has {@code provides=unfencing}
   */
  Unfencing unfencing(String agent, boolean provided) {
    if (!actions.containsKey(agent)) {
      return Unfencing.UNKNOWN;
    }
    if (!provided && !unfencing.contains(agent)) {
      return onTarget.contains(agent) ? Unfencing.OPTIONAL_BY_TARGET : Unfencing.NONE;
    }
    return onTarget.contains(agent) ? Unfencing.BY_TARGET : Unfencing.BY_ANY_NODE;
  }
}
