package io.systole.conformance.run;

import com.google.common.collect.ImmutableSet;
import io.systole.kernel.Task;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Promise 1: a DC does not count a failed start or stop as done. Otherwise the DC would start the
 * resource on another node after a failed stop.
 */
final class FailedOperationCheck implements CheckOfClusterTraces {
  private static final int PROMISE = 1;
  private static final ImmutableSet<Task> DECISIVE =
      ImmutableSet.of(
          Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE, Task.MIGRATE_TO, Task.MIGRATE_FROM);

  private final Findings findings;

  /** Maps a controller, a transition and an action number to the order's transition key. */
  private final Map<List<Object>, TraceValue> keys = new HashMap<>();

  private final Map<TraceValue, TracePosition> confirmed = new HashMap<>();
  private final Map<TraceValue, TracePosition> failed = new HashMap<>();
  private final Set<TraceValue> succeeded = new HashSet<>();

  FailedOperationCheck(Findings findings) {
    this.findings = findings;
  }

  @Override
  public void read(TraceLine line) {
    if (line.machine().equals("Executor")) {
      line.effects("Tell").forEach(effect -> result(line, effect.at("entry")));
    } else if (line.machine().equals("Controller")) {
      line.effects("Multicast").stream()
          .map(effect -> effect.at("message"))
          .filter(message -> message.type().equals("OperationOrdered"))
          .forEach(order -> keys.put(action(line, order.at("key")), order.at("key")));
    } else if (line.is("Ledger", "OperationEnded") && line.args().at("ending").is("SUCCEEDED")) {
      confirmed.put(line.args().at("key"), line.place());
    } else if (line.is("Transition", "ActionEnded") && line.args().at("succeeded").isTrue()) {
      TraceValue key = keys.get(action(line, line.args()));
      if (key != null) {
        confirmed.put(key, line.place());
      }
    }
  }

  private static List<Object> action(TraceLine line, TraceValue numbers) {
    return List.of(line.life().of("Controller"), numbers.only("transition", "action"));
  }

  private void result(TraceLine line, TraceValue entry) {
    TraceValue key = entry.at("order", "key");
    if (TracedOrderReader.hasEndedWell(entry)) {
      succeeded.add(key);
    } else if (DECISIVE.contains(Task.of(entry.at("order", "operation", "name").text()))) {
      failed.put(key, line.place());
    }
  }

  @Override
  public void finish() {
    confirmed.forEach((key, place) -> {
      TracePosition failure = failed.get(key);
      if (failure != null && !succeeded.contains(key)) {
        findings.broken(
            PROMISE,
            place,
            "the DC counts an operation as done that has failed in " + failure.from(place));
      }
    });
  }
}
