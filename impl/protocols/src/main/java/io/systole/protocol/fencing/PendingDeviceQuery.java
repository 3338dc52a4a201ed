package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedSet;

/**
 * A peer's question which devices can fence a target, while this fencer waits for agents to report
 * which nodes their devices control.
 *
 * @param unanswered the devices whose agents have not answered yet
 * @param capable the devices that are known so far to be able to fence the target
 */
public record PendingDeviceQuery(
    Aim aim, ImmutableSortedSet<String> unanswered, ImmutableSortedSet<String> capable) {}
