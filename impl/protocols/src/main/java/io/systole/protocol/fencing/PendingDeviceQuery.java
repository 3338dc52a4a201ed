package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedSet;

/**
 * A peer's query for devices that this fencer cannot answer yet. The fencer first asks the agents
 * whether their devices can fence the target.
 *
 * @param unanswered the devices whose agents have not answered yet
 * @param capable the devices that are known so far to be able to fence the target
 */
public record PendingDeviceQuery(
    Aim aim, ImmutableSortedSet<String> unanswered, ImmutableSortedSet<String> capable) {}
