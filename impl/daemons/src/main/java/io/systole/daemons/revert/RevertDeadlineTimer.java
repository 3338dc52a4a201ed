package io.systole.daemons.revert;

import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibVersion;
import io.systole.cib.configuration.PendingRevert;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.AsyncClient;
import io.systole.ipc.ClientListener;
import io.systole.ipc.IpcException;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.EventJournal;
import io.systole.xml.Element;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Waits for the deadline of a {@link PendingRevert}. The configuration change is then undone if one
 * of its services is down, and kept otherwise. Both outcomes write to the CIB, and a failed write
 * is retried. A timer runs only while a revert is pending. Use it only on the event loop.
 */
public final class RevertDeadlineTimer implements AutoCloseable {

  /**
   * The pause before a failed attempt to handle a revert's deadline is repeated. A node other than
   * the DC also waits this long after the deadline, so that the DC tries first.
   */
  private static final Duration RETRY = Duration.ofSeconds(5);

  /**
   * The length of two waits. A node that has no stored CIB to go back to waits this long after the
   * deadline, and then keeps the change. Also, a controller that starts after the deadline waits
   * this long before it checks the services.
   */
  private static final Duration GRACE = Duration.ofMinutes(1);

  private static final Duration ANSWER = Duration.ofSeconds(30);

  private final RoleContext context;
  private final EventJournal journal;
  private final BooleanSupplier isDc;
  private Optional<PendingRevert> pending = Optional.empty();
  private Optional<EventLoop.Timer> timer = Optional.empty();

  /** The CIB as it was when the pending revert appeared. It serves to detect later changes. */
  private Cib applied = Cib.empty();

  private CibVersion configured = CibVersion.ZERO;
  private boolean cancelled;

  /** Whether a command has temporarily stopped or moved a resource during the pending revert. */
  private boolean interrupted;

  private boolean hasSeenCib;
  private long dueMillis;
  private boolean attempting;
  private String lastFailure = "";

  public RevertDeadlineTimer(RoleContext context, EventJournal journal, BooleanSupplier isDc) {
    this.context = context;
    this.journal = journal;
    this.isDc = isDc;
  }

  public void cibChanged(Cib cib) {
    Optional<PendingRevert> now = PendingRevert.of(cib.root());
    boolean first = !hasSeenCib;
    hasSeenCib = true;
    if (now.equals(pending)) {
      if (now.isPresent() && !configured.equals(cib.version().ofConfiguration())) {
        configured = cib.version().ofConfiguration();
        interrupted |= RevertAttempt.hasTemporaryChange(cib);
        cancelled = PendingRevert.isCancelled(applied.root(), cib.root());
        if (cancelled && isDc.getAsBoolean()) {
          begin(-1);
        }
      }
      return;
    }
    applied = cib;
    cancelled = false;
    interrupted = RevertAttempt.hasTemporaryChange(cib);
    close();
    pending = now;
    if (now.isPresent()) {
      long present = context.platform().nowMillis();
      long deadline = TimeUnit.SECONDS.toMillis(now.get().deadline());
      dueMillis =
          first && deadline < present ? present + GRACE.toMillis() : Math.max(deadline, present);
      tick();
    }
  }

  @Override
  public void close() {
    timer.ifPresent(EventLoop.Timer::cancel);
    timer = Optional.empty();
    pending = Optional.empty();
  }

  /** Checks the deadline at least once per {@link #RETRY}, since the time of day may jump. */
  private void tick() {
    long late = context.platform().nowMillis() - dueMillis;
    long pause = late < 0 ? Math.min(-late, RETRY.toMillis()) : RETRY.toMillis();
    timer = Optional.of(context.loop().after(Duration.ofMillis(pause), "revert", this::tick));
    if (cancelled || late >= (isDc.getAsBoolean() ? 0 : RETRY.toMillis())) {
      begin(late);
    }
  }

  private void begin(long lateMillis) {
    if (!attempting) {
      attempting = true;
      PendingRevert order = pending.orElseThrow();
      Optional<Cib> overtaken = Optional.of(applied).filter(_ -> lateMillis < 0);
      boolean lastResort = lateMillis >= GRACE.toMillis();
      boolean byCommand = interrupted;
      context.platform().aside("revert", () -> attempt(order, overtaken, lastResort, byCommand));
    }
  }

  /**
   * Tries once to keep or undo the change. Each attempt opens and closes its own connection.
   * Otherwise the CIB manager would keep a refused edit, expecting this client to repeat it.
   */
  private void attempt(
      PendingRevert order, Optional<Cib> overtaken, boolean lastResort, boolean byCommand) {
    String failure = "";
    try (AsyncClient cib = context.platform().connect("cib", ClientListener.NONE)) {
      RevertAttempt attempt =
          new RevertAttempt(
              request -> ask(cib, request), (since, down) -> clearFailures(cib, since, down));
      (overtaken.isPresent()
              ? attempt.dropIfCancelled(order, overtaken.get())
              : attempt.run(order, lastResort, byCommand))
          .ifPresent(this::report);
    } catch (IOException | IpcException | CibException | RuntimeException | StackOverflowError e) {
      failure = String.valueOf(e.getMessage());
    }
    String result = failure;
    context.loop().post("end of revert", () -> ended(result));
  }

  private void clearFailures(AsyncClient cib, Instant since, List<String> down) {
    try (AsyncClient attributes = context.platform().connect("attributes", ClientListener.NONE)) {
      new FailureCleanupAfterRevert(
              request -> ask(cib, request), request -> ask(attributes, request))
          .clear(since, down);
    } catch (IOException | IpcException e) {
      context
          .log()
          .warning(
              "the failures of a reverted change remain; run 'systole resource cleanup': "
                  + e.getMessage());
    }
  }

  private void report(ClusterEvent.RevertDecided decision) {
    journal.record(decision);
    context
        .log()
        .info(
            "a pending revert has ended: "
                + decision.outcome()
                + ", services down: "
                + decision.down());
  }

  private void ended(String failure) {
    attempting = false;
    if (pending.isPresent() && !failure.isEmpty() && !failure.equals(lastFailure)) {
      context.log().warning("the deadline of a change is handled later: " + failure);
    }
    lastFailure = failure;
  }

  private static Element ask(AsyncClient cib, Element request) throws IOException {
    try {
      return cib.requestAsync(request).get(ANSWER.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new IOException(
          e.getCause() instanceof IpcException refusal ? refusal.error().reason() : e.getMessage(),
          e);
    } catch (TimeoutException e) {
      throw new IOException("a daemon does not answer", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
