package io.systole.kernel;

/**
 * The reason why a machine did not act on an event. Each protocol has an enum of refusals, so that
 * a reason can be counted, traced and tested by name.
 */
public interface Refusal {

  /** The name that the protocol's specification gives this refusal. */
  String name();
}
