package io.systole.conformance.run;

import com.google.common.collect.ImmutableSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks promise 1 across epochs and for promoted instances. Before a DC starts or promotes a
 * resource, the previous node must have released the resource or must have been fenced.
 *
 * <p>An executor's trace might end early, so it cannot prove that a stop is missing. The DC's trace
 * can prove that, because it lists all the DC's orders and all fencings in sequence. So this check
 * replays each controller's trace on a {@link KnownResourceHolders}.
 */
final class RecoveryCheck implements CheckOfClusterTraces {
  private static final ImmutableSet<String> ACTIONS =
      ImmutableSet.of("ViewChanged", "Connected", "Disconnected", "FenceEnded", "FencingHeard");
  private static final ImmutableSet<String> MESSAGES =
      ImmutableSet.of("JoinSaid", "OperationOrdered", "OrderWitnessed", "ShutdownOrdered");

  private final Findings findings;
  private final HeldResourceTracker holdings = new HeldResourceTracker();

  private final Map<TraceLine.Life, List<Entry>> histories = new HashMap<>();

  private record Entry(TracePosition place, String kind, TraceValue content) {}

  RecoveryCheck(Findings findings) {
    this.findings = findings;
  }

  @Override
  public void read(TraceLine line) {
    if (line.machine().equals("Executor")) {
      holdings.read(line);
    } else if (line.machine().equals("Controller")) {
      List<Entry> history = histories.computeIfAbsent(line.life(), _ -> new ArrayList<>());
      String message = line.args().at("message").type();
      if (ACTIONS.contains(line.action())) {
        history.add(new Entry(line.place(), line.action(), line.args()));
      } else if (MESSAGES.contains(message)) {
        history.add(new Entry(line.place(), message, line.args()));
      }
      line.effects().stream()
          .filter(effect -> ImmutableSet.of("AskScheduler", "LeaveGroups").contains(effect.type()))
          .forEach(effect -> history.add(new Entry(line.place(), effect.type(), effect)));
    }
  }

  @Override
  public void finish() {
    histories.forEach((life, history) -> {
      KnownResourceHolders known = new KnownResourceHolders(life.node(), holdings, findings);
      history.forEach(entry -> replay(entry, known));
    });
  }

  private static void replay(Entry entry, KnownResourceHolders known) {
    TraceValue content = entry.content();
    TraceValue message = content.at("message");
    switch (entry.kind()) {
      case "ViewChanged" ->
          known.view(content.at("view", "nodes").items().stream().map(TraceValue::text).toList());
      case "LeaveGroups" -> known.forgetAll();
      case "Connected", "Disconnected" -> {
        if (content.at("service").is("FENCER")) {
          known.fencer(entry.kind().equals("Connected"));
        }
      }
      case "FenceEnded", "FencingHeard" -> {
        if (content.at("succeeded").isTrue() && !content.at("action").is("on")) {
          known.cleared(content.at("target").text());
        }
      }
      case "ShutdownOrdered" -> known.cleared(message.at("to").text());
      case "JoinSaid" -> known.join(content.at("sender").text(), message.at("message"));
      case "OperationOrdered" -> known.order(entry.place(), message);
      case "OrderWitnessed" -> known.order(entry.place(), message.at("order"));
      case "AskScheduler" -> known.plan(content.at("cib"));
      default -> throw new IllegalStateException("not an entry of a history: " + entry.kind());
    }
  }
}
