package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedSet;

/**
 * A query whose reply waits until agents have reported which nodes their devices can fence.
 *
 * @param unanswered the devices whose agents have not answered yet
 * @param capable the devices that are known so far to be able to fence the target
 */
public record PendingDeviceQuery(
    Aim aim, ImmutableSortedSet<String> unanswered, ImmutableSortedSet<String> capable) {}
