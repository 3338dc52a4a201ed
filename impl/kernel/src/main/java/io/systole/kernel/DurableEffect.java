package io.systole.kernel;

/**
 * Marks an effect that writes to stable storage. Until the write is complete, no later effect of
 * the same machine may leave the process. This includes the effects of later steps.
 *
 * <p>For example, a node stores a promise and then sends it to a peer. The peer can then trust the
 * promise even if the node crashes. Each durable effect documents its own reason.
 */
public interface DurableEffect {}
