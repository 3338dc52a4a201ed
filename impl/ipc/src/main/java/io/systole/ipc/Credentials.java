package io.systole.ipc;

/**
 * The user and group at the other end of a socket, as the kernel reports them.
 *
 * @param user name of the effective user, or its number if it has no name
 * @param group name of the effective group, or its number if it has no name
 */
public record Credentials(String user, String group) {}
