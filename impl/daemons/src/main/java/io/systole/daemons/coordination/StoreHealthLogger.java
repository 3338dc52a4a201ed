package io.systole.daemons.coordination;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.coordination.StoreHealth;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Logs each change in the condition of the store once. */
final class StoreHealthLogger {
  /** An outage of the store is logged only after this time, since most end by themselves. */
  private static final Duration QUIET = Duration.ofSeconds(1);

  private final Logger log;
  private ImmutableList<String> warnings = ImmutableList.of();
  private ImmutableSortedSet<NodeName> members = ImmutableSortedSet.of();
  private String logged = "";
  private String present = "";
  private Duration since = Duration.ZERO;

  StoreHealthLogger(Logger log) {
    this.log = log;
  }

  void report(StoreHealth condition, Duration now) {
    condition.warnings().stream().filter(one -> !warnings.contains(one)).forEach(log::warning);
    warnings = condition.warnings();
    if (!condition.members().isEmpty() && !condition.members().equals(members)) {
      members = condition.members();
      log.info("the store has the members " + members);
    }
    String line =
        condition
            .waiting()
            .map(waiting -> "the store waits. " + waiting.text())
            .orElseGet(() -> "the store serves with the replicas " + serving(condition));
    if (!line.equals(present)) {
      present = line;
      since = now;
    }
    if (!line.equals(logged) && (condition.serving() || now.minus(since).compareTo(QUIET) >= 0)) {
      logged = line;
      log.log(
          condition.waiting().filter(StoreHealth.Waiting::isLasting).isPresent()
              ? Level.WARNING
              : Level.INFO,
          line);
    }
  }

  private static List<NodeName> serving(StoreHealth condition) {
    return condition.replicas().stream()
        .filter(replica -> replica.standing() == StoreHealth.Standing.IN)
        .map(StoreHealth.Replica::node)
        .toList();
  }
}
