package io.systole.cluster.group;

/**
 * Identifies one membership of a process in a group. A process that left and returned has a
 * different identity than a process that stayed.
 *
 * @param incarnation the id of the current start of the node's engine
 * @param serial the serial number of the join on that engine
 */
public record MembershipId(long incarnation, long serial) {}
