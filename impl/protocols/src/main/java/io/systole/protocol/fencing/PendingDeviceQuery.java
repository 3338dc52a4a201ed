package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedSet;

/**
 * A peer has asked which devices can fence a target, and this fencer has not replied yet. The
 * fencer first has to ask the agents of some devices.
 *
 * @param unanswered the devices whose agents have not answered yet
 * @param capable the devices that are known so far to be able to fence the target
 */
public record PendingDeviceQuery(
    Aim aim, ImmutableSortedSet<String> unanswered, ImmutableSortedSet<String> capable) {}
