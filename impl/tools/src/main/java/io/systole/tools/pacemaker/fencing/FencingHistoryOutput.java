package io.systole.tools.pacemaker.fencing;

import static io.systole.scheduler.display.FenceEventFormatter.isPending;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import io.systole.kernel.NodeName;
import io.systole.scheduler.display.FenceEventFormatter;
import io.systole.tools.pacemaker.fencing.StonithResultWriter.Kind;
import io.systole.xml.Element;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints the fencing history in Pacemaker's format. */
final class FencingHistoryOutput {

  private static final Kind HISTORY = new Kind("Fencing history", "event", "events");

  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ssXXX", Locale.ROOT);

  private static final DateTimeFormatter LONG_MOMENT =
      DateTimeFormatter.ofPattern("EEE MMM d HH:mm:ss yyyy", Locale.ROOT);

  private final StonithResultWriter output;
  private final ImmutableList<Element> operations;

  /** {@code operations} are {@code <fenced>} elements, oldest first. "*" selects all targets. */
  FencingHistoryOutput(StonithResultWriter output, List<Element> operations, String target) {
    this.output = output;
    this.operations =
        operations.stream()
            .filter(o -> target.equals("*") || NodeName.same(o.attribute("target", ""), target))
            .collect(ImmutableList.toImmutableList());
  }

  /**
   * Prints the last successful fencing. XML output also lists pending fencings, which DLM's
   * resource agent {@code controld} reads.
   */
  void showLatest() {
    Stream<Element> pending = operations.stream().filter(o -> output.xml() && isPending(o));
    show(Stream.concat(pending, latest(false).stream()).toList());
  }

  void showAll() {
    show(Lists.reverse(operations));
  }

  /** Prints the time of the last successful fencing, in seconds since 1970. */
  void showTime() {
    latest(false).ifPresent(o -> output.terminal().line(o.attribute("finished", "0")));
  }

  /** Prints when the node was last turned off or rebooted. */
  void showLastOff(String node) {
    Optional<Element> last = latest(true);
    if (output.xml()) {
      last.ifPresentOrElse(
          o ->
              output.content(
                  Element.of("last-fenced", "target", node, "when", moment(o, "finished"))),
          output::done);
    } else {
      output
          .terminal()
          .line(
              last.map(o ->
                      "Node "
                          + node
                          + " last fenced at: "
                          + LONG_MOMENT.format(time(o, "finished").atZone(ZoneId.systemDefault())))
                  .orElse("Node " + node + " has never been fenced"));
    }
  }

  private Optional<Element> latest(boolean off) {
    return operations.stream()
        .filter(o -> off ? isOff(o) : o.attribute("status", "").equals("ok"))
        .reduce((before, after) -> after);
  }

  private static boolean isOff(Element operation) {
    return operation.attribute("status", "").equals("ok")
        && !operation.attribute("action", "").equals("on");
  }

  private void show(List<Element> shown) {
    if (output.xml()) {
      output.content(
          StonithResultWriter.entries(
              HISTORY, shown.stream().map(FencingHistoryOutput::xml).toList()));
    } else {
      shown.forEach(o -> output.terminal().line(text(o)));
      output.terminal().line(HISTORY.count(shown.size()));
    }
  }

  private static Element xml(Element operation) {
    return FenceEventFormatter.xml(operation, "pending", moment(operation, "finished"));
  }

  private static String text(Element operation) {
    String status = operation.attribute("status", "");
    String reason = operation.attribute("reason", "");
    StringBuilder text = new StringBuilder(FenceEventFormatter.action(operation));
    text.append(" of ").append(operation.attribute("target", "")).append(' ');
    text.append(status.equals("ok") ? "successful" : status);
    if (!reason.isEmpty()) {
      text.append(" (").append(reason).append(')');
    }
    text.append(": ");
    operation
        .attribute("executor")
        .ifPresent(executor -> text.append("delegate=").append(executor).append(", "));
    text.append("client=").append(operation.attribute("client", ""));
    text.append(", origin=").append(operation.attribute("client-node", ""));
    if (operation.has("finished")) {
      text.append(", completed='").append(moment(operation, "finished")).append('\'');
    }
    return text.toString();
  }

  private static String moment(Element operation, String attribute) {
    return MOMENT.format(time(operation, attribute).atZone(ZoneId.systemDefault()));
  }

  private static Instant time(Element operation, String attribute) {
    return Instant.ofEpochSecond(Long.parseLong(operation.attribute(attribute, "0")));
  }
}
