package io.systole.kernel;

/**
 * Marks an effect that must be on stable storage before any effect that follows it in the same
 * step, or in a later step of the same machine, leaves the process.
 *
 * <p>Each marked effect documents its reason. Usually a peer relies on this node to remember the
 * content of the next message.
 */
public interface Durable {}
