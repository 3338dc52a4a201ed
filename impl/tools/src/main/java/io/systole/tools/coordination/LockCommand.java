package io.systole.tools.coordination;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Comparators;
import io.systole.admin.AdminException;
import io.systole.admin.checks.StoreFailoverTime;
import io.systole.client.ClusterLock;
import io.systole.client.Coordinator;
import io.systole.client.Lease;
import io.systole.ipc.IpcException;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeoutException;
import org.apache.commons.cli.CommandLine;

/**
 * {@code systole lock} and {@code systole elect}: run a program under a cluster-wide lock.
 *
 * @param elect whether a lost lock is acquired again, so that the program runs once more
 */
record LockCommand(boolean elect) implements StoreClientCommand {
  private static final Duration LEASE = Duration.ofSeconds(20);

  @Override
  public Usage usage() {
    String word = elect ? "elect" : "lock";
    return new Usage(
            word,
            "NAME [-- COMMAND...]",
            elect
                ? "Run a command while this node leads"
                : "Run a command under a lock of the cluster")
        .description(
            "The command finds a number that only grows in SYSTOLE_FENCING_TOKEN."
                + " If the lease can't be renewed, the command is stopped before anybody"
                + " else can begin. "
                + (elect ? "Then this node stands again." : "Then the status is 69.")
                + " Otherwise the status is the command's. Without a command it prints"
                + " the holder.")
        .example("reports -- ./make-reports", "runs on one node at a time")
        .value(
            "ttl",
            "SECONDS",
            "How long the lease lasts without renewal (20; on two nodes as long as fencing"
                + " needs).")
        .value("timeout", "SECONDS", "How long to wait (for ever). 0 only tries.");
  }

  @Override
  public ExitCode run(Context context, CommandLine line, Coordinator store)
      throws AdminException, IpcException, TimeoutException, IOException {
    List<String> words = line.getArgList();
    if (words.size() < 2) {
      Optional<String> holder = ClusterLock.holder(store, context.oneArgument(line, "NAME"));
      holder.ifPresent(context.terminal()::line);
      return holder.isPresent() ? ExitCode.OK : ExitCode.NO_SUCH;
    }
    do {
      OptionalInt status;
      try (SignalShutdownHook termination = new SignalShutdownHook()) {
        status =
            acquire(context, line, store, termination)
                .run(words.subList(1, words.size()), termination);
      }
      if (status.isPresent()) {
        return exactly(status.getAsInt());
      }
      context.terminal().err().println("the lease is lost, so the command was stopped");
    } while (elect);
    return ExitCode.UNAVAILABLE;
  }

  /** Waits for the lock. If the lease is lost during the wait, a new lease is taken. */
  private static LeaseGuardedProcess acquire(
      Context context, CommandLine line, Coordinator store, SignalShutdownHook termination)
      throws AdminException, IpcException, TimeoutException {
    Duration life =
        line.hasOption("ttl") ? context.seconds(line, "ttl", LEASE) : usualLease(context);
    Duration timeout = StoreClientCommand.timeout(context, line);
    String node = context.configuration().node().value();
    Stopwatch watch = Stopwatch.createStarted();
    Coordinator.Attempt<Optional<LeaseGuardedProcess>> attempt =
        () -> {
          Lease lease = Lease.grant(store, life);
          termination.runs(() -> LeaseGuardedProcess.release(lease, context.terminal()));
          try {
            return Optional.of(
                new LeaseGuardedProcess(
                    lease,
                    ClusterLock.acquire(
                            lease,
                            line.getArgList().getFirst(),
                            node,
                            timeout.minus(watch.elapsed()))
                        .token(),
                    context.terminal()));
          } catch (TimeoutException e) {
            lease.close();
            return Optional.empty();
          } catch (IpcException e) {
            lease.close();
            throw e;
          }
        };
    do {
      Optional<LeaseGuardedProcess> held = store.retrying(timeout.minus(watch.elapsed()), attempt);
      if (held.isPresent()) {
        return held.get();
      }
    } while (watch.elapsed().compareTo(timeout) < 0);
    throw new TimeoutException();
  }

  /**
   * Returns the default duration of the lease. If one of two nodes is lost, nobody can renew a
   * lease until that node is fenced. So in a cluster of two nodes, the lease must outlast a
   * fencing.
   */
  private static Duration usualLease(Context context) {
    try {
      long least =
          StoreFailoverTime.ofTwoNodes(context)
              .map(StoreFailoverTime::leastLeaseSeconds)
              .orElse(0L);
      return Comparators.max(LEASE, Duration.ofSeconds(least));
    } catch (AdminException e) {
      // The fencing time is unknown while the CIB manager or the fencer is down. The store works
      // without them, so only warn, and use the default of 20 s.
      context
          .terminal()
          .err()
          .println(
              "warning: the lease lasts "
                  + LEASE.toSeconds()
                  + " s, since the time of a fencing is not known: "
                  + e.getMessage());
      return LEASE;
    }
  }

  /** The {@code ExitCode} for a number. If there is none, exits the JVM with that number. */
  private static ExitCode exactly(int status) {
    if (ExitCode.of(status).status() != status) {
      Runtime.getRuntime().exit(status);
    }
    return ExitCode.of(status);
  }
}
