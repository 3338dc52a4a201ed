package io.systole.kernel;

/**
 * Marks an effect that writes to stable storage. Until the write is complete, no later effect of
 * the same machine may leave the process. This includes the effects of later steps.
 *
 * <p>Typically, a message follows the write. The receiver relies on this node to remember that
 * message even after a crash. Each durable effect documents its own reason.
 */
public interface DurableEffect {}
