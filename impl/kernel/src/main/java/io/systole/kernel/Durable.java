package io.systole.kernel;

/**
 * Marks an effect that writes to stable storage. The write must be complete before any later effect
 * of the same machine leaves the process, whether from the same step or a later step.
 *
 * <p>Usually the reason is that a message follows, and its receiver relies on this node to remember
 * it even after a crash. Each such effect documents its own reason.
 */
public interface Durable {}
