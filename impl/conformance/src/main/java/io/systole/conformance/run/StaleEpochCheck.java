package io.systole.conformance.run;

import io.systole.kernel.Epoch;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Promise 4: no process obeys a coordinator after it has received the epoch of a later one. */
final class StaleEpochCheck implements CheckOfClusterTraces {
  private static final int PROMISE = 4;

  private final Findings findings;
  private final Map<TraceLine.Life, Seen> greatest = new HashMap<>();

  private record Seen(Epoch epoch, TracePosition place) {}

  StaleEpochCheck(Findings findings) {
    this.findings = findings;
  }

  @Override
  public void read(TraceLine line) {
    TraceValue args = line.args();
    switch (line.machine() + " " + line.action()) {
      case "Executor EpochSeen", "Fencing EpochSeen", "Controller EpochSeen" ->
          args.at("epoch").epoch().ifPresent(epoch -> see(line, epoch));
      case "Executor Ordered", "Executor CancelOrdered", "Executor ForgetOrdered" ->
          obey(line, args.at("epoch"));
      case "Fencing FenceRequested" -> obey(line, args.at("request", "epoch"));
      default -> line.effects("Execute").forEach(order -> obey(line, order.at("epoch")));
    }
  }

  private void obey(TraceLine line, TraceValue order) {
    Optional<Epoch> epoch = order.epoch();
    if (epoch.isEmpty() || !line.isTaken()) {
      return;
    }
    Seen seen = see(line, epoch.get());
    if (!seen.epoch().equals(epoch.get())) {
      findings.broken(
          PROMISE,
          line.place(),
          String.format(
              Locale.ROOT,
              "%s obeys epoch %s after it has received epoch %s in %s",
              line.life(),
              epoch.get(),
              seen.epoch(),
              seen.place().from(line.place())));
    }
  }

  private Seen see(TraceLine line, Epoch epoch) {
    return greatest.merge(
        line.life(),
        new Seen(epoch, line.place()),
        (old, now) -> old.epoch().compareTo(now.epoch()) >= 0 ? old : now);
  }
}
