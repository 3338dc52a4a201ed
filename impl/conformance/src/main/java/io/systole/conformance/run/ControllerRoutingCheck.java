package io.systole.conformance.run;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks the data flow between a controller and the state machines inside it, such as the election.
 * Each machine must receive messages and views unchanged. The controller must send each machine's
 * messages, and the controller's state must contain each machine's state.
 */
final class ControllerRoutingCheck implements CheckOfClusterTraces {
  private static final ImmutableSet<String> PARTS =
      ImmutableSet.of("Election", "Join", "Transition", "Ledger", "Nodes");

  private final Findings findings;

  /** Buffers the steps of a controller's machines. The controller's own step follows them. */
  private final Map<TraceLine.Life, List<TraceLine>> pending = new HashMap<>();

  ControllerRoutingCheck(Findings findings) {
    this.findings = findings;
  }

  @Override
  public void read(TraceLine line) {
    if (PARTS.contains(line.machine())) {
      List<TraceLine> parts =
          pending.computeIfAbsent(line.life().of("Controller"), _ -> new ArrayList<>());
      if (!parts.isEmpty() && !cause(parts.getLast()).equals(cause(line))) {
        parts.clear();
      }
      if (cause(line).startsWith("Controller ")) {
        parts.add(line);
      }
    } else if (line.machine().equals("Controller")) {
      List<TraceLine> parts = pending.remove(line.life());
      if (parts != null && !parts.isEmpty() && isPartOf(parts.getLast(), line)) {
        compare(line, parts);
      }
    }
  }

  private static String cause(TraceLine part) {
    return part.fields().at("cause", "what").text();
  }

  private static boolean isPartOf(TraceLine part, TraceLine whole) {
    return cause(part).equals("Controller " + whole.seq());
  }

  private void compare(TraceLine whole, List<TraceLine> parts) {
    Set<TraceValue> sent = new HashSet<>();
    for (TraceValue effect : whole.effects("Multicast")) {
      TraceValue message = effect.at("message");
      sent.add(message.at(message.type().equals("ElectionSaid") ? "vote" : "message"));
    }
    Map<String, TraceLine> last = new TreeMap<>();
    for (TraceLine part : parts) {
      last.put(Ascii.toLowerCase(part.machine()), part);
      given(whole, part).ifPresent(event -> same(part, withoutFacts(part), whole, event));
      Stream.concat(
              part.effects("CastVote").stream().map(effect -> effect.at("vote")),
              part.effects("Say").stream().map(effect -> effect.at("message")))
          .filter(message -> !sent.contains(message))
          .forEach(_ ->
              findings.notAsSent(
                  whole.place(),
                  String.format(
                      Locale.ROOT,
                      "%s does not send the message of its %s in %s",
                      whole.life(),
                      part.machine(),
                      part.place().from(whole.place()))));
    }
    last.forEach((name, part) -> same(whole, whole.state().at(name), part, part.state()));
  }

  private static TraceValue withoutFacts(TraceLine part) {
    return part.machine().equals("Nodes") ? part.args().only("view") : part.args();
  }

  /** The arguments that a machine's step {@code part} must get from the controller's step. */
  private static Optional<TraceValue> given(TraceLine whole, TraceLine part) {
    TraceValue sender = whole.args().at("sender");
    TraceValue message = whole.args().at("message");
    return switch (part.action()) {
      case "VoteDelivered" ->
          Optional.of(TraceValue.of("sender", sender, "vote", message.at("vote")));
      case "MessageDelivered" ->
          Optional.of(TraceValue.of("sender", sender, "message", message.at("message")));
      // Skip a view caused by a timer. The controller creates that view itself when it leaves its
      // groups after a timeout.
      case "ViewChanged" ->
          Optional.of(whole.args().only("view")).filter(_ -> !whole.action().equals("TimerFired"));
      case "CibTold" -> Optional.of(whole.args().only("held"));
      case "Synchronised" -> Optional.of(whole.args().only("epoch"));
      default -> Optional.empty();
    };
  }

  private void same(TraceLine receiver, TraceValue received, TraceLine sender, TraceValue sent) {
    received
        .differenceFrom(sent)
        .ifPresent(how ->
            findings.notAsSent(
                receiver.place(),
                String.format(
                    Locale.ROOT,
                    "%s differs from its %s in %s: %s",
                    receiver.life(),
                    sender.machine(),
                    sender.place().from(receiver.place()),
                    how)));
  }
}
