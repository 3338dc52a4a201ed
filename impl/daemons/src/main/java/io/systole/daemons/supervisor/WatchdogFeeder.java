package io.systole.daemons.supervisor;

import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.node.config.NodeConfiguration.Watchdog;
import io.systole.posix.Threads;
import io.systole.posix.WatchdogDevice;
import io.systole.posix.WatchdogDriver;
import io.systole.protocol.watchdog.NodeLossDelays;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Operates the node's watchdog on a separate thread, so that a blocking device does not block the
 * supervisor. The thread arms, feeds and disarms the device in the order requested.
 */
final class WatchdogFeeder implements OperatingSystem.Watchdog {

  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** The file in the run folder that exists while the device is armed. */
  private static final String MARK = "watchdog-armed";

  private final Watchdog watchdog;
  private final Path mark;
  private final LongSupplier nanos;
  private final Consumer<String> failed;
  private final ExecutorService thread = Threads.kept("watchdog");

  /** Only the watchdog's thread uses this field. */
  private Optional<WatchdogDevice> device = Optional.empty();

  WatchdogFeeder(Watchdog watchdog, Path run, LongSupplier nanos, Consumer<String> failed) {
    this.mark = run.resolve(MARK);
    this.nanos = nanos;
    this.watchdog = watchdog;
    this.failed = failed;
  }

  /**
   * The feeder of the node's watchdog, if it has one. Opening the device would arm it, so this only
   * checks that the device exists.
   *
   * @param failed receives the reason for a failure of the device, on the watchdog's thread
   * @throws RoleException if the configured watchdog is missing
   */
  static Optional<WatchdogFeeder> of(RoleContext context, Consumer<String> failed)
      throws RoleException {
    Optional<Watchdog> configured = context.configuration().supervision().watchdog();
    if (configured.isPresent() && !Files.isWritable(configured.get().device())) {
      throw RoleException.misconfigured(
          "the watchdog "
              + configured.get().device()
              + " is not there or may not be written to; load its driver (without such hardware"
              + " softdog), or remove the attribute watchdog from <supervision>");
    }
    configured
        .filter(known -> WatchdogDriver.neverStops(known.device()))
        .ifPresent(known ->
            context
                .log()
                .warning(
                    "the driver of "
                        + known.device()
                        + " has nowayout, so each stop of this node resets the machine; load it"
                        + " with nowayout=0"));
    Path run = context.configuration().run();
    return configured.map(device -> new WatchdogFeeder(device, run, System::nanoTime, failed));
  }

  @Override
  public boolean isInherited() {
    return Files.exists(mark);
  }

  @Override
  public void arm() {
    thread.execute(
        guarded(() -> {
          device = Optional.of(WatchdogDevice.open(watchdog.device(), watchdog.timeout()));
          Files.write(mark, new byte[0]);
        }));
  }

  /** Skips a feed that has waited too long: the peers rely on the node being reset in time. */
  @Override
  public void feed() {
    long ordered = nanos.getAsLong();
    thread.execute(
        guarded(() -> {
          boolean fresh = nanos.getAsLong() - ordered <= NodeLossDelays.FEED_DELAY.toNanos();
          if (device.isPresent() && fresh) {
            device.get().feed();
          }
        }));
  }

  /**
   * Disarms the device and waits, since the process may end next. The wait is limited: if the
   * device is a pipe without a reader, disarming would block forever.
   */
  @Override
  public void disarm() {
    thread.execute(
        guarded(() -> {
          if (device.isPresent()) {
            Files.deleteIfExists(mark);
            device.get().disarm();
            device = Optional.empty();
          }
        }));
    thread.shutdown();
    try {
      if (!thread.awaitTermination(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
        failed.accept(watchdog.device() + " blocks, and was not disarmed");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private interface Use {
    void run() throws IOException;
  }

  private Runnable guarded(Use use) {
    return () -> {
      try {
        use.run();
      } catch (IOException e) {
        failed.accept(String.valueOf(e.getMessage()));
      }
    };
  }
}
