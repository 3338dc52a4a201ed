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
 * Checks that the traced machines of a controller (its parts) receive the controller's messages and
 * views unchanged, and that the controller has their messages and states.
 */
final class ControllerParts implements Check {
  private static final ImmutableSet<String> PARTS =
      ImmutableSet.of("Election", "Join", "Transition", "Ledger", "Nodes");

  private final Findings findings;

  /** For each controller, the steps of its machines that precede its next step. */
  private final Map<Line.Life, List<Line>> pending = new HashMap<>();

  ControllerParts(Findings findings) {
    this.findings = findings;
  }

  @Override
  public void read(Line line) {
    if (PARTS.contains(line.machine())) {
      List<Line> parts =
          pending.computeIfAbsent(line.life().of("Controller"), _ -> new ArrayList<>());
      if (!parts.isEmpty() && !cause(parts.getLast()).equals(cause(line))) {
        parts.clear();
      }
      if (cause(line).startsWith("Controller ")) {
        parts.add(line);
      }
    } else if (line.machine().equals("Controller")) {
      List<Line> parts = pending.remove(line.life());
      if (parts != null && !parts.isEmpty() && isPartOf(parts.getLast(), line)) {
        compare(line, parts);
      }
    }
  }

  private static String cause(Line part) {
    return part.fields().at("cause", "what").text();
  }

  private static boolean isPartOf(Line part, Line whole) {
    return cause(part).equals("Controller " + whole.seq());
  }

  private void compare(Line whole, List<Line> parts) {
    Set<Value> sent = new HashSet<>();
    for (Value effect : whole.effects("Multicast")) {
      Value message = effect.at("message");
      sent.add(message.at(message.type().equals("ElectionSaid") ? "vote" : "message"));
    }
    Map<String, Line> last = new TreeMap<>();
    for (Line part : parts) {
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

  /** A step's arguments, without the CIB facts that {@code Nodes} receives with a view. */
  private static Value withoutFacts(Line part) {
    return part.machine().equals("Nodes") ? part.args().only("view") : part.args();
  }

  /** The arguments that the step {@code part} should receive from the controller's event. */
  private static Optional<Value> given(Line whole, Line part) {
    Value sender = whole.args().at("sender");
    Value message = whole.args().at("message");
    return switch (part.action()) {
      case "VoteDelivered" -> Optional.of(Value.of("sender", sender, "vote", message.at("vote")));
      case "MessageDelivered" ->
          Optional.of(Value.of("sender", sender, "message", message.at("message")));
      // When a daemon times out, the controller stands aside and creates a view itself.
      case "ViewChanged" ->
          Optional.of(whole.args().only("view")).filter(_ -> !whole.action().equals("TimerFired"));
      case "CibTold" -> Optional.of(whole.args().only("held"));
      case "Synchronised" -> Optional.of(whole.args().only("epoch"));
      default -> Optional.empty();
    };
  }

  private void same(Line receiver, Value received, Line sender, Value sent) {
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
