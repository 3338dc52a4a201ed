package io.systole.protocol.fencing;

import java.time.Duration;

/**
 * A request to use a fence device, tracked by the fencer that runs the agent.
 *
 * @param device the device as it was configured when the request arrived
 * @param terms the action's limits, with the timeout reduced by the time of failed attempts
 * @param attemptsLeft how often the agent may still be run, the present run included
 */
public record DeviceCall(
    FencingMessage.Execute order,
    FenceDevice device,
    ActionTerms terms,
    int attemptsLeft,
    CallStatus status) {

  /** No retry once less than a third of the timeout is left. Pacemaker has a similar rule. */
  private static final int LEAST_SHARE = 3;

  /** The progress of a request to use a device, on the fencer that runs the agent. */
  public sealed interface CallStatus {

    /** The call waits until the device's fixed or random fencing delay has passed. */
    record Delayed() implements CallStatus {}

    /** The call waits until fewer agents of its device are running. */
    record Queued() implements CallStatus {}

    record Running() implements CallStatus {}

    /** The call has ended. It is kept so that a repeated request gets the same answer. */
    record Ended(FencingMessage.Executed answer) implements CallStatus {}
  }

  public CallId id() {
    return order.call();
  }

  public boolean isRunning() {
    return status instanceof CallStatus.Running;
  }

  DeviceCall in(CallStatus newStatus) {
    return new DeviceCall(order, device, terms, attemptsLeft, newStatus);
  }

  DeviceCall failed(Duration took) {
    return new DeviceCall(order, device, terms.after(took), attemptsLeft - 1, status);
  }

  /** Whether an attempt remains, and at least a third of the original timeout is left. */
  boolean canTryAgain(Duration whole) {
    return attemptsLeft > 0 && terms.timeout().compareTo(whole.dividedBy(LEAST_SHARE)) >= 0;
  }
}
