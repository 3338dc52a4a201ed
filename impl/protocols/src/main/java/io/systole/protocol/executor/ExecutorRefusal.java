package io.systole.protocol.executor;

import io.systole.kernel.Refusal;

/** Why an executor did not act on an event. */
public enum ExecutorRefusal implements Refusal {
  /** A DC with a greater epoch is known. */
  STALE_EPOCH,

  /** The same DC has already begun a later transition. */
  STALE_TRANSITION,

  /** The order has already been accepted. */
  ALREADY_ORDERED,

  /** Too many orders wait for this resource. */
  QUEUE_FULL,

  /** Too many resources are known. */
  TOO_MANY_RESOURCES,

  /** The resource has no such recurring operation. */
  NOTHING_TO_CANCEL,

  /** No running call has this id. */
  UNKNOWN_CALL,

  /** No call with this id is waiting for its timer. */
  UNKNOWN_TIMER,

  /** A resource's process has ended, but the executor has stopped watching that resource. */
  NOT_WATCHED
}
