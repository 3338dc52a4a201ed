package io.systole.simulation;

import io.systole.simulation.calls.Call;
import io.systole.simulation.calls.Chronicle;
import io.systole.simulation.calls.Incident;
import io.systole.simulation.calls.Incident.Kind;
import io.systole.simulation.calls.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Records calls and incidents while a run lasts. */
final class Recorder {

  private final Supplier<Duration> clock;
  private final List<Call> calls = new ArrayList<>();
  private final Set<Integer> running = new TreeSet<>();
  private final List<Incident> incidents = new ArrayList<>();
  private final Map<Key, Integer> open = new HashMap<>();
  private final List<Line> lines = new ArrayList<>();
  private long lastActivity;

  private record Key(Kind kind, String subject) {}

  /** Put into words only if somebody reads the story. */
  private record Line(long at, Supplier<String> text) {}

  Recorder(Supplier<Duration> clock) {
    this.clock = clock;
  }

  long now() {
    return clock.get().toMillis();
  }

  /** Returns the number of the call. */
  int begin(Call call) {
    int number = calls.size();
    calls.add(call);
    running.add(number);
    if (!call.is("monitor")) {
      add(() -> "  > " + call);
    }
    return number;
  }

  /** Ends a call, unless it has ended before. */
  void end(int number, Call.Result result) {
    if (!running.remove(number)) {
      return;
    }
    Call call = calls.get(number).ended(now(), result);
    calls.set(number, call);
    Supplier<String> text = () -> "  < " + call + ": " + result;
    if (!call.is("monitor")) {
      add(text);
    } else if (result != Call.Result.OK && result != Call.Result.PROMOTED) {
      lines.add(new Line(now(), text));
    }
  }

  boolean isRunning(int number) {
    return running.contains(number);
  }

  /** The cluster node that has last called an agent on this node. */
  Optional<String> lastHost(String node) {
    return calls.reversed().stream()
        .filter(call -> call.node().equals(node))
        .findFirst()
        .map(Call::host);
  }

  void interruptAll(String node) {
    List.copyOf(running).stream()
        .filter(number -> calls.get(number).node().equals(node))
        .forEach(number -> end(number, Call.Result.INTERRUPTED));
  }

  /** Begins or ends a state, if that is a change. */
  void set(Kind kind, String subject, boolean holds) {
    Key key = new Key(kind, subject);
    if (holds == open.containsKey(key)) {
      return;
    }
    Integer number = open.remove(key);
    if (number == null) {
      open.put(key, incidents.size());
      incidents.add(new Incident(kind, subject, new Span(now(), Span.OPEN)));
    } else {
      incidents.set(number, incidents.get(number).ended(now()));
    }
    if (kind != Kind.OUTAGE) {
      add(() -> (kind + " " + subject).strip() + (holds ? " begins" : " ends"));
    }
  }

  boolean holds(Kind kind, String subject) {
    return open.containsKey(new Key(kind, subject));
  }

  /** Records an incident whose time is known. */
  void happened(Kind kind, String subject, Span span) {
    incidents.add(new Incident(kind, subject, span));
  }

  void note(String text) {
    add(() -> text);
  }

  /** Adds a line about a recurring monitor, which is no activity. */
  void noteOfMonitor(String text) {
    lines.add(new Line(now(), () -> text));
  }

  /** The time since anything but a recurring monitor happened. */
  long quietMillis() {
    return running.stream().allMatch(number -> calls.get(number).is("monitor"))
        ? now() - lastActivity
        : 0;
  }

  long lastActivity() {
    return lastActivity;
  }

  Chronicle chronicle(Layout layout) {
    return new Chronicle(layout.services(), calls, incidents, now());
  }

  /** A line per event from a moment on. Successful recurring monitors are left out. */
  Stream<String> story(long from) {
    return lines.stream()
        .filter(line -> line.at() >= from)
        .map(line -> String.format(Locale.ROOT, "%10.4f %s", line.at() / 1e3, line.text().get()));
  }

  private void add(Supplier<String> text) {
    lastActivity = now();
    lines.add(new Line(lastActivity, text));
  }
}
