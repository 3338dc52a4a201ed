package io.systole.daemons.supervisor;

import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleLink;
import io.systole.ipc.IpcException;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Detects that the store's process neither answers nor uses the processor. With two replicas, one
 * may go on alone only after the other's process has ended. So a process that stands still is
 * killed before {@code ping-timeout}, while a busy process gets the whole timeout. Only the event
 * loop may use this.
 */
final class FrozenStoreDetector implements RoleLink.ReplyHandler {
  static final Duration INTERVAL = Duration.ofMillis(500);

  /** How many checks without progress make a standstill. A count omits this process's pauses. */
  private static final int MAX_STILL_LOOKS = 3;

  /** The processor time that the background threads of a blocked process may use. */
  private static final Duration NOISE = Duration.ofMillis(10);

  private final Supplier<Optional<Duration>> processorTime;
  private final Consumer<RoleLink.ReplyHandler> ping;
  private Optional<Duration> usedBefore = Optional.empty();
  private int stillLooks;
  private boolean awaited;

  FrozenStoreDetector(
      Supplier<Optional<Duration>> processorTime, Consumer<RoleLink.ReplyHandler> ping) {
    this.processorTime = processorTime;
    this.ping = ping;
  }

  /**
   * Watches the store's process until the returned timer is cancelled. A standstill is reported
   * only in a cluster that expects two votes.
   */
  static EventLoop.Timer start(
      RoleContext context, SupervisorHost.Supervised process, RoleLink link, Runnable stoodStill) {

    FrozenStoreDetector watch =
        new FrozenStoreDetector(
            process::processorTime, handler -> link.request(Element.of("ping"), handler));
    Runnable look =
        () -> {
          if (isOneOfTwo(context) && link.isConnected() && watch.standsStill()) {
            stoodStill.run();
          }
        };
    return context.loop().every(INTERVAL, "standstill", look);
  }

  /** Whether the process stands still. Call this once per {@link #INTERVAL}. */
  boolean standsStill() {
    if (!awaited) {
      awaited = true;
      usedBefore = Optional.empty();
      ping.accept(this);
      return false;
    }
    Optional<Duration> used = processorTime.get();
    if (used.isEmpty()
        || usedBefore.isEmpty()
        || used.get().minus(usedBefore.get()).compareTo(NOISE) > 0) {
      usedBefore = used;
      stillLooks = 0;
      return false;
    }
    return ++stillLooks >= MAX_STILL_LOOKS;
  }

  @Override
  public void replied(Element answer) {
    awaited = false;
  }

  @Override
  public void failed(IpcException reason) {
    awaited = false;
  }

  private static boolean isOneOfTwo(RoleContext context) {
    return context.configuration().engine().expectedVotes() == 2;
  }
}
