package io.systole.daemons.supervisor;

import io.systole.daemons.runtime.ConnectionToRole;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcException;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Detects that the store's process is frozen: it neither answers nor uses the processor. In a store
 * with two replicas, a frozen replica blocks the other replica until the frozen process ends. So
 * the supervisor kills a frozen process before {@code ping-timeout}. A busy process gets the whole
 * timeout. Only the event loop may use this.
 */
final class HungStoreProcessDetector implements ConnectionToRole.ReplyHandler {
  static final Duration INTERVAL = Duration.ofMillis(500);

  /**
   * The process counts as frozen after this many checks without progress. A time limit would
   * wrongly include the pauses of the supervisor itself.
   */
  private static final int MAX_STILL_LOOKS = 3;

  /** This much processor time is ignored, since background threads run even during a hang. */
  private static final Duration NOISE = Duration.ofMillis(10);

  private final Supplier<Optional<Duration>> processorTime;
  private final Consumer<ConnectionToRole.ReplyHandler> ping;
  private Optional<Duration> usedBefore = Optional.empty();
  private int stillLooks;
  private boolean awaited;

  HungStoreProcessDetector(
      Supplier<Optional<Duration>> processorTime, Consumer<ConnectionToRole.ReplyHandler> ping) {
    this.processorTime = processorTime;
    this.ping = ping;
  }

  /**
   * Calls {@code stoodStill} whenever the store's process is frozen, until the returned timer is
   * cancelled. Only a cluster with two votes is checked: a larger one can go on without the frozen
   * replica.
   */
  static EventLoop.Timer start(
      RoleContext context,
      OperatingSystem.Supervised process,
      ConnectionToRole link,
      Runnable stoodStill) {

    HungStoreProcessDetector watch =
        new HungStoreProcessDetector(
            process::processorTime, handler -> link.request(Element.of("ping"), handler));
    Runnable look =
        () -> {
          if (isOneOfTwo(context) && link.isConnected() && watch.standsStill()) {
            stoodStill.run();
          }
        };
    return context.loop().every(INTERVAL, "standstill", look);
  }

  /** Whether the process neither answers nor does any work. Call once per {@link #INTERVAL}. */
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
