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
 * Compares the values that roles hand to each other. They have no IDs, and the sender's trace may
 * end early or lack a process. So a value that nobody has sent is a problem in two cases only:
 *
 * <ul>
 *   <li>It takes the place of the sender's next value about the same subject, which never arrives.
 *   <li>It arrives between two values of one process of the sender, which a connection keeps in
 *       order.
 * </ul>
 */
final class Ledger {
  private final Findings findings;
  private final Map<Subject, List<Sent>> bySubject = new HashMap<>();
  private final Map<Fact, Sent> sent = new HashMap<>();
  private final Set<Fact> sentByManyProcesses = new HashSet<>();
  private final Set<Fact> notAwaited = new HashSet<>();

  /** For each value the index of the one that followed when it was last sent. */
  private final Map<Fact, Integer> successors = new HashMap<>();

  private final Set<Subject> withGaps = new HashSet<>();
  private final Map<Connection, List<Received>> received = new LinkedHashMap<>();

  /**
   * The topic of a value, such as one order or one attribute.
   *
   * @param node where the sender runs; empty if it may run on any node
   * @param machine the sender
   * @param kind in words, for the problem
   */
  record Subject(String node, String machine, String kind, String key) {
    Fact is(Value value) {
      return new Fact(this, value);
    }
  }

  record Fact(Subject subject, Value value) {}

  /** How a received value is judged. */
  enum Weight {
    /** It must have been sent. It is never delayed or repeated, so it marks a point in time. */
    IN_ORDER,
    /** It must have been sent. */
    CHECKED,
    /** It must have been sent, but the earlier values of its subject went to another process. */
    ENCLOSED,
    /** It may come from a shell, which has no trace. */
    UNCHECKED
  }

  private record Sent(Place place, Line.Life life, long seq, Fact fact) {}

  private record Received(Place place, Fact fact, Weight weight) {}

  private record Connection(Line.Life receiver, String node, String machine) {}

  Ledger(Findings findings) {
    this.findings = findings;
  }

  void sent(Line line, Fact fact) {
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

  /** Notes a value that the sender's shell may send or keep back. */
  void perhapsSent(Line line, Fact fact) {
    sent(line, fact);
    withGaps.add(fact.subject());
    notAwaited.add(fact);
  }

  void received(Line line, Fact fact, Weight weight) {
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

  private Set<Received> findReplaced(Line.Life receiver, List<Received> values) {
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
      // The sender's trace may have ended, so later values of the subject prove nothing.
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

  private void reportReplaced(Line.Life receiver, Received value, Sent original) {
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

  private void findInserted(Line.Life receiver, List<Received> values, Set<Received> reported) {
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

  private void reportInserted(Line.Life receiver, Received value, Sent before, Sent after) {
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
