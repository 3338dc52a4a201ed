package io.systole.kernel;

/**
 * Marks an effect that writes to stable storage. The write must be complete before any later effect
 * of the same machine leaves the process, whether from the same step or a later step.
 *
 * <p>Each marked effect documents why. Usually a peer relies on this node to remember, even after a
 * crash, the content of the message that follows.
 */
public interface Durable {}
