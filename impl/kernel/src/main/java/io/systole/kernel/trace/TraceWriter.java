package io.systole.kernel.trace;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.MessageId;
import io.systole.kernel.NodeName;
import io.systole.kernel.Trace;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Writes steps and faults as JSON lines, in the order of the calls. Not thread-safe: if several
 * event loops share one writer, the caller must synchronize them.
 */
public final class TraceWriter implements Trace {

  private final Consumer<String> lines;
  private final UnaryOperator<Object> shown;
  private final Map<String, Last> last = new TreeMap<>();
  private long index;

  /** Writes the header. {@code lines} receives each line without a line terminator. */
  public TraceWriter(TraceHeader header, Consumer<String> lines) {
    this(header, lines, UnaryOperator.identity());
  }

  /**
   * Creates a writer and writes the header.
   *
   * @param shown transforms each value before it is written or hashed, for example to hide secrets
   */
  public TraceWriter(TraceHeader header, Consumer<String> lines, UnaryOperator<Object> shown) {
    this.lines = lines;
    this.shown = shown;
    lines.accept(CanonicalJson.json(header));
  }

  private record Last(Object state, String digest) {}

  @Override
  public void stepped(TracedStep step) {
    StringBuilder out = new StringBuilder(1024);
    int content = begin(out).length() + 1;
    who(out, step.node(), step.machine());
    CanonicalJson json = new CanonicalJson(out, shown);

    out.append(",\"incarnation\":").append(step.incarnation());
    out.append(",\"seq\":").append(step.seq()).append(",\"action\":");
    json.value(step.event().getClass().getSimpleName());
    out.append(",\"args\":");
    json.arguments(step.event());
    out.append(",\"cause\":");
    json.value(step.cause());
    out.append(",\"sends\":");
    json.value(names(step.sends()));
    states(out, step);
    out.append(",\"effects\":");
    json.value(step.effects());
    step.refusal().ifPresent(r -> out.append(",\"refused\":\"").append(r.name()).append('"'));
    String digest = CanonicalJson.digestOfJson("{" + out.substring(content) + "}");
    lines.accept(out.append(",\"digest\":\"").append(digest).append("\"}").toString());
  }

  public void fault(Fault fault) {
    StringBuilder out = new StringBuilder(128);
    begin(out).append(",\"fault\":");
    CanonicalJson.append(out, fault.getClass().getSimpleName());
    out.append(",\"args\":");
    new CanonicalJson(out, shown).arguments(fault);
    lines.accept(out.append('}').toString());
  }

  private void states(StringBuilder out, TracedStep step) {
    String key = step.node() + "/" + step.machine();
    Last known = last.get(key);
    boolean first = step.seq() == 1;
    String pre =
        !first && known != null && isSame(known.state(), step.pre())
            ? known.digest()
            : CanonicalJson.digestOfJson(json(step.pre()));
    out.append(",\"pre\":\"").append(pre).append('"');
    if (first) {
      out.append(",\"initial\":");
      out.append(json(step.pre()));
    }
    String state = json(step.post());
    String post = isSame(step.post(), step.pre()) ? pre : CanonicalJson.digestOfJson(state);
    last.put(key, new Last(step.post(), post));
    out.append(",\"post\":\"").append(post).append("\",\"state\":").append(state);
  }

  private String json(Object state) {
    StringBuilder out = new StringBuilder(1024);
    new CanonicalJson(out, shown).value(state);
    return out.toString();
  }

  private StringBuilder begin(StringBuilder out) {
    index++;
    return out.append("{\"i\":").append(index);
  }

  private static void who(StringBuilder out, NodeName node, String machine) {
    out.append(",\"node\":");
    CanonicalJson.append(out, node);
    out.append(",\"machine\":");
    CanonicalJson.append(out, machine);
  }

  private static ImmutableList<String> names(ImmutableList<MessageId> ids) {
    return ids.stream().map(MessageId::toString).collect(ImmutableList.toImmutableList());
  }

  /** Compares by identity, because comparing two states costs as much as a digest. */
  @SuppressWarnings("ReferenceEquality")
  private static boolean isSame(Object one, Object other) {
    return one == other;
  }
}
