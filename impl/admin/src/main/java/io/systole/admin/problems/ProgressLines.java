package io.systole.admin.problems;

import com.google.common.base.Ticker;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.Session;
import io.systole.admin.access.WaitForClusterState;
import io.systole.admin.progress.Progress;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * While a command waits for the cluster, prints which operations run and why others wait. A line
 * appears when it is new, and again after a while.
 */
public final class ProgressLines {

  /** The least time between two reports, because each report computes a plan. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private static final Duration REPETITION = Duration.ofSeconds(15);
  private static final int MAX_LINES = 6;

  private final Consumer<String> out;
  private final Ticker clock;
  private final Map<String, Long> shownAtNanos = new HashMap<>();
  private long dueNanos;

  public ProgressLines(Consumer<String> out, Ticker clock) {
    this.out = out;
    this.clock = clock;
    this.dueNanos = clock.read();
  }

  /** An observer that prints the progress while the session waits for the cluster. */
  public static WaitForClusterState.Observer observer(Session session) throws AdminException {
    ProgressLines lines = new ProgressLines(session::progress, Ticker.systemTicker());
    CibAccess access = session.cib();
    return cib -> lines.see(access, cib);
  }

  /** Prints the operations that run or wait in {@code cib}. Prints at most once per second. */
  public void see(CibAccess access, Element cib) throws AdminException {
    if (clock.read() - dueNanos >= 0) {
      Optional<StatusReport> filtered = access.askIfRestricted(new StatusReport.Status(List.of()));
      show(
          filtered
              .map(StatusReport::progress)
              .orElseGet(() -> Progress.of(cib, Origin.LIVE, List.of())));
      dueNanos = clock.read() + PAUSE.toNanos();
    }
  }

  private void show(Progress progress) {
    Map<String, String> lines = new LinkedHashMap<>();
    progress
        .running()
        .forEach(one ->
            lines.put(
                String.join(" ", "runs", one.resource(), one.operation(), one.node()),
                one.sentence()));
    progress
        .waiting()
        .forEach(one ->
            lines.put(
                String.join(" ", "waits", one.resource(), one.operation(), one.node()),
                one.sentence()));
    long now = clock.read();
    shownAtNanos
        .entrySet()
        .removeIf(one ->
            !lines.containsKey(one.getKey()) || now - one.getValue() >= REPETITION.toNanos());
    lines.keySet().removeAll(shownAtNanos.keySet());
    lines.keySet().forEach(key -> shownAtNanos.put(key, now));
    lines.values().stream().limit(MAX_LINES).forEach(line -> out.accept("  " + line));
    if (lines.size() > MAX_LINES) {
      out.accept("  and " + (lines.size() - MAX_LINES) + " more");
    }
  }
}
