package io.systole.conformance.run;

import com.google.common.collect.ImmutableSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Checks that each message between nodes arrives unchanged and names its true sender. */
final class MessageDeliveryCheck implements CheckOfClusterTraces {
  /** The effects that send a message. Their fields reappear in the receiver's event. */
  private static final ImmutableSet<String> SENDS = ImmutableSet.of("Multicast", "AnnounceEpoch");

  /** The machines that exchange messages directly through the engine. */
  private static final ImmutableSet<String> MACHINES =
      ImmutableSet.of("Controller", "Cib", "Fencing", "Attributes");

  private final Findings findings;
  private final Map<Id, Copy> sent = new HashMap<>();
  private final List<Map.Entry<Id, Copy>> received = new ArrayList<>();
  private final Set<String> machinesWithIds = new HashSet<>();
  private final List<Copy> withoutId = new ArrayList<>();

  /** Identifies a message. Two roles of a node may use the same ID, so the machine is included. */
  private record Id(String machine, String text) {}

  private record Copy(TracePosition place, TraceLine.Life life, TraceValue content) {}

  MessageDeliveryCheck(Findings findings) {
    this.findings = findings;
  }

  @Override
  public void read(TraceLine line) {
    if (!MACHINES.contains(line.machine())) {
      return;
    }
    noteSent(line);
    String id = line.fields().at("cause", "message").text();
    TraceValue sender = line.args().at("sender");
    if (!id.isEmpty()) {
      Copy copy = new Copy(line.place(), line.life(), line.args().without("sender"));
      received.add(Map.entry(new Id(line.machine(), id), copy));
      if (sender.isThere() && !id.startsWith(sender.text() + "/")) {
        findings.notAsSent(
            line.place(), line.life() + " takes the message " + id + " for one of " + sender);
      }
    } else if (sender.isThere()) {
      withoutId.add(new Copy(line.place(), line.life(), sender));
    }
  }

  private void noteSent(TraceLine line) {
    List<TraceValue> ids = line.fields().at("sends").items();
    if (ids.isEmpty()) {
      return;
    }
    machinesWithIds.add(line.machine());
    List<TraceValue> messages =
        line.effects().stream().filter(e -> SENDS.contains(e.type())).toList();
    if (messages.size() != ids.size()) {
      findings.notAsSent(
          line.place(),
          line.life() + " names " + ids.size() + " messages and sends " + messages.size());
      return;
    }
    for (int i = 0; i < ids.size(); i++) {
      sent.put(
          new Id(line.machine(), ids.get(i).text()),
          new Copy(line.place(), line.life(), messages.get(i).without("type")));
    }
  }

  @Override
  public void finish() {
    for (Map.Entry<Id, Copy> delivery : received) {
      Copy original = sent.get(delivery.getKey());
      if (original != null) {
        compare(original, delivery.getValue());
      }
    }
    for (Copy copy : withoutId) {
      if (machinesWithIds.contains(copy.life().machine())) {
        findings.notAsSent(
            copy.place(), copy.life() + " receives a message without an ID from " + copy.content());
      }
    }
  }

  private void compare(Copy original, Copy copy) {
    copy.content()
        .differenceFrom(original.content())
        .ifPresent(how ->
            findings.notAsSent(
                copy.place(),
                String.format(
                    Locale.ROOT,
                    "%s receives another message than %s sent in %s: %s",
                    copy.life(),
                    original.life().node(),
                    original.place().from(copy.place()),
                    how)));
  }
}
