package io.systole.kernel.trace;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Merges several traces of one run, such as one trace per process. The result takes lines from the
 * traces in turn, and keeps the order of each trace. In the result, the step that sends a message
 * comes before the step that receives it. Invalid lines are kept, so that {@link TraceReader}
 * reports them.
 *
 * <p>Traces of running processes end at different times. So one trace can show the receipt of a
 * message that the sender's trace lacks. The receiver's trace is then cut off before that receipt.
 */
public final class TraceMerge {

  private static final Pattern INDEX = Pattern.compile("\\A\\{\"i\":\\d+");

  private final List<Part> parts = new ArrayList<>();
  private final Set<String> sent = new TreeSet<>();
  private final Set<String> everSent = new TreeSet<>();
  private final Map<String, Long> lastSteps = new TreeMap<>();
  private final ImmutableList.Builder<String> lines = ImmutableList.builder();
  private long index;

  private TraceMerge() {}

  private static final class Part {
    final ImmutableList<Line> lines;
    int next;
    boolean cut;

    Part(ImmutableList<Line> lines) {
      this.lines = lines;
    }

    boolean isOver() {
      return cut || next == lines.size();
    }

    Line line() {
      return lines.get(next);
    }
  }

  /** A step or a fault. {@code awaits} is the id of the message that caused the step. */
  private record Line(String text, Optional<String> awaits, ImmutableList<String> sends) {}

  /**
   * Merges the steps and faults of {@code traces} into the lines of one trace.
   *
   * @param traces the lines of each trace, including its header
   * @throws JsonException if a line is not a JSON object
   */
  public static ImmutableList<String> merge(List<? extends List<String>> traces)
      throws JsonException {
    TraceMerge merge = new TraceMerge();
    List<Json.Members> headers = new ArrayList<>();
    for (List<String> trace : traces) {
      merge.add(trace, headers);
    }
    if (headers.isEmpty()) {
      return ImmutableList.of();
    }
    merge.lines.add(CanonicalJson.json(header(headers)));
    merge.all();
    return merge.lines.build();
  }

  private void add(List<String> trace, List<Json.Members> headers) throws JsonException {
    ImmutableList.Builder<Line> part = ImmutableList.builder();
    boolean first = true;
    for (String text : trace) {
      if (!(Json.parse(text) instanceof Json.Members members)) {
        throw new JsonException(1, false, "a line of a trace is an object");
      }
      if (first) {
        headers.add(members);
      } else {
        part.add(line(text, members));
      }
      first = false;
    }
    parts.add(new Part(part.build()));
  }

  private Line line(String text, Json.Members members) {
    Optional<String> awaits =
        members.get("cause") instanceof Json.Members cause
                && cause.get("message") instanceof Json.Text(String message)
            ? Optional.of(message)
            : Optional.empty();
    ImmutableList.Builder<String> sends = ImmutableList.builder();
    if (members.get("sends") instanceof Json.Items(ImmutableList<Json> items)) {
      for (Json item : items) {
        if (item instanceof Json.Text(String id)) {
          sends.add(id);
          everSent.add(id);
        }
      }
    }
    if (members.get("node") instanceof Json.Text(String node)
        && members.get("incarnation") instanceof Json.Decimal(String incarnation)
        && members.get("seq") instanceof Json.Decimal(String seq)) {
      lastSteps.merge(node + "/" + incarnation, number(seq), Math::max);
    }
    return new Line(text, awaits, sends.build());
  }

  private static long number(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      return Long.MAX_VALUE;
    }
  }

  private void all() {
    Optional<Part> next = next();
    while (next.isPresent()) {
      take(next.get());
      next = next();
    }
  }

  /**
   * Picks the trace that supplies the next line, preferring the trace with the fewest merged lines.
   * A step that receives a message must wait until the sending step is merged.
   */
  private Optional<Part> next() {
    Optional<Part> ready = Optional.empty();
    Optional<Part> waiting = Optional.empty();
    for (Part part : parts) {
      if (part.isOver()) {
        continue;
      }
      Optional<String> awaits = part.line().awaits().filter(id -> !sent.contains(id));
      if (awaits.filter(this::isAfterTheEnd).isPresent()) {
        part.cut = true;
      } else if (awaits.filter(everSent::contains).isPresent()) {
        waiting = waiting.or(() -> Optional.of(part));
      } else if (ready.filter(other -> other.next <= part.next).isEmpty()) {
        ready = Optional.of(part);
      }
    }
    if (ready.isPresent() || waiting.isEmpty()) {
      return ready;
    }
    if (parts.stream().noneMatch(part -> part.cut)) {
      return waiting;
    }
    // A trace was cut off above, so some messages are never sent in the merged trace. All
    // unfinished traces are stuck waiting for a message, so cut them off too.
    parts.forEach(part -> part.cut = true);
    return Optional.empty();
  }

  /** Whether the sender's trace ends before the step that sent this message. */
  private boolean isAfterTheEnd(String id) {
    String[] parts = id.split("/", -1);
    if (parts.length != 4) {
      return false;
    }
    Long last = lastSteps.get(parts[0] + "/" + parts[1]);
    return last != null && number(parts[2]) > last;
  }

  private void take(Part part) {
    Line line = part.line();
    part.next++;
    index++;
    Matcher old = INDEX.matcher(line.text());
    lines.add(old.find() ? old.replaceFirst("{\"i\":" + index) : line.text());
    sent.addAll(line.sends());
  }

  private static Json.Members header(List<Json.Members> headers) {
    Set<String> nodes = new TreeSet<>();
    Set<String> specs = new TreeSet<>();
    for (Json.Members header : headers) {
      if (header.get("nodes") instanceof Json.Items(ImmutableList<Json> items)) {
        for (Json item : items) {
          if (item instanceof Json.Text(String node)) {
            nodes.add(node);
          }
        }
      }
      if (header.get("spec") instanceof Json.Text(String spec)) {
        specs.add(spec);
      }
    }
    Map<String, Json> members = new LinkedHashMap<>(headers.getFirst().members());
    members.replace("spec", new Json.Text(String.join(" ", specs)));
    members.replace(
        "nodes",
        new Json.Items(
            nodes.stream().map(Json.Text::new).collect(ImmutableList.toImmutableList())));
    return new Json.Members(ImmutableMap.copyOf(members));
  }
}
