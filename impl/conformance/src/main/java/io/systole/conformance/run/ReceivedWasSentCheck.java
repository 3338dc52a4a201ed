package io.systole.conformance.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Checks that each message that a role receives was sent by another role of its node. The messages
 * have no IDs, and the sender's trace may end early or be missing. So a received message that no
 * trace shows as sent is a problem in only two cases.
 *
 * <p>It seems altered: a different message about the same subject (one order, for example) was
 * sent, and never arrived.
 *
 * <p>It seems inserted: it arrived between two messages that are both in one process's trace. A
 * connection keeps messages in sequence, so that trace would have to show it too.
 */
final class ReceivedWasSentCheck {
  private final Findings findings;
  private final Map<Subject, List<Sent>> bySubject = new HashMap<>();
  private final Map<Fact, Sent> sent = new HashMap<>();
  private final Set<Fact> sentByManyProcesses = new HashSet<>();
  private final Set<Fact> notAwaited = new HashSet<>();

  /** Maps a sent message to the index of the next message in the same {@code bySubject} list. */
  private final Map<Fact, Integer> successors = new HashMap<>();

  private final Set<Subject> withGaps = new HashSet<>();
  private final Map<Connection, List<Received>> received = new LinkedHashMap<>();

  /**
   * The thing that a message between roles is about, such as one order or one attribute.
   *
   * @param node the sender's node; empty if the sender may run on any node
   * @param machine the sending machine
   * @param kind the word for such a message in problem reports, such as "order"
   */
  record Subject(String node, String machine, String kind, String key) {
    Fact is(TraceValue value) {
      return new Fact(this, value);
    }
  }

  record Fact(Subject subject, TraceValue value) {}

  /** How strictly a received message is checked against the sender's trace. */
  enum Weight {
    /**
     * The message must have been sent, must arrive unchanged, and is never delayed or repeated. So
     * it marks how far the receiver has got in the sender's trace, which helps to find forged
     * messages.
     */
    IN_ORDER,
    /** The message must have been sent, and must have arrived unchanged. */
    CHECKED,
    /**
     * The message is a problem only if the sender's trace lacks it, but has the messages received
     * before and after it. This lenient check suits a restarted receiver, which has missed
     * messages.
     */
    ENCLOSED,
    /** Not checked, for example because the sender is a shell, which writes no trace. */
    UNCHECKED
  }

  private record Sent(TracePosition place, TraceLine.Life life, long seq, Fact fact) {}

  private record Received(TracePosition place, Fact fact, Weight weight) {}

  private record Connection(TraceLine.Life receiver, String node, String machine) {}

  ReceivedWasSentCheck(Findings findings) {
    this.findings = findings;
  }

  void sent(TraceLine line, Fact fact) {
    Sent known = sent.get(fact);
    List<Sent> all = bySubject.computeIfAbsent(fact.subject(), _ -> new ArrayList<>());
    if (known == null) {
      all.add(new Sent(line.place(), line.life(), line.seq(), fact));
      sent.put(fact, all.getLast());
    } else if (!known.life().equals(line.life())) {
      sentByManyProcesses.add(fact);
    }
    successors.put(fact, all.size());
  }

  /** Records a possible message: the receiver's trace may contain it, but does not have to. */
  void perhapsSent(TraceLine line, Fact fact) {
    sent(line, fact);
    withGaps.add(fact.subject());
    notAwaited.add(fact);
  }

  void received(TraceLine line, Fact fact, Weight weight) {
    notAwaited.add(fact);
    Subject subject = fact.subject();
    received
        .computeIfAbsent(
            new Connection(line.life(), subject.node(), subject.machine()), _ -> new ArrayList<>())
        .add(new Received(line.place(), fact, weight));
  }

  void finish() {
    received.forEach((connection, values) -> {
      Set<Received> reported = findReplaced(connection.receiver(), values);
      findInserted(connection.receiver(), values, reported);
    });
  }

  private Set<Received> findReplaced(TraceLine.Life receiver, List<Received> values) {
    Set<Received> reported = new HashSet<>();
    Map<Subject, Integer> next = new HashMap<>();
    for (Received value : values) {
      Subject subject = value.fact().subject();
      Integer successor = successors.get(value.fact());
      if (successor != null) {
        next.merge(subject, successor, Math::max);
        continue;
      }
      List<Sent> all = bySubject.getOrDefault(subject, List.of());
      int index = next.getOrDefault(subject, withGaps.contains(subject) ? all.size() : 0);
      // No trace shows this message as sent, perhaps because the sender's trace has ended. So do
      // not compare later messages about the same order or attribute either.
      next.put(subject, all.size());
      if (value.weight() != Weight.UNCHECKED
          && value.weight() != Weight.ENCLOSED
          && index < all.size()
          && !notAwaited.contains(all.get(index).fact())) {
        reported.add(value);
        reportReplaced(receiver, value, all.get(index));
      }
    }
    return reported;
  }

  private void reportReplaced(TraceLine.Life receiver, Received value, Sent original) {
    value
        .fact()
        .value()
        .differenceFrom(original.fact().value())
        .ifPresent(how ->
            findings.notAsSent(
                value.place(),
                String.format(
                    Locale.ROOT,
                    "%s receives another %s than %s sent in %s: %s",
                    receiver,
                    value.fact().subject().kind(),
                    original.life(),
                    original.place().from(value.place()),
                    how)));
  }

  private void findInserted(
      TraceLine.Life receiver, List<Received> values, Set<Received> reported) {
    Sent before = null;
    List<Received> unknown = new ArrayList<>();
    for (Received value : values) {
      Sent known = sent.get(value.fact());
      if (known == null) {
        if (value.weight() != Weight.UNCHECKED && !reported.contains(value)) {
          unknown.add(value);
        }
      } else if (value.weight() == Weight.IN_ORDER && !sentByManyProcesses.contains(known.fact())) {
        if (before != null && before.life().equals(known.life())) {
          if (known.seq() <= before.seq()) {
            continue;
          }
          for (Received inserted : unknown) {
            reportInserted(receiver, inserted, before, known);
          }
        }
        before = known;
        unknown.clear();
      }
    }
  }

  private void reportInserted(TraceLine.Life receiver, Received value, Sent before, Sent after) {
    findings.notAsSent(
        value.place(),
        String.format(
            Locale.ROOT,
            "the %s that %s receives is not among those that %s sent from %s to %s",
            value.fact().subject().kind(),
            receiver,
            before.life(),
            before.place().from(value.place()),
            after.place().from(value.place())));
  }
}
