package io.systole.tools.report;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.primitives.Doubles;
import io.systole.admin.AdminException;
import io.systole.cib.resources.PosixPattern;
import io.systole.kernel.NodeName;
import io.systole.tools.Context;
import io.systole.tools.LongOptions;
import io.systole.tools.shell.NodeShell;
import io.systole.tools.shell.Shell;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** The parts of all nodes, by their names. */
record ClusterReport(TimeSpan span, ImmutableSortedMap<String, Element> nodes) {
  private static final int DEFAULT_MEGABYTES = 50;

  /** Leaves room for the escapes of XML below the limit of a document. */
  private static final long MAX_PER_NODE = 20_000_000;

  /** Decisions, their causes and their results; not the routine. */
  private static final Pattern EVENT =
      Pattern.compile(
          "^\\S+Z (WARN|ERROR)|: (view |plans: |has \\S+ fenced|fencing of |the"
              + " node stops|supervisor runs)| does \\w+ of"
              + " |_(start|stop|promote|demote|migrate_\\w+)_0: |_monitor_[1-9]\\d*: rc"
              + " (?![08],)");

  static Options options() {
    return TimeSpan.options()
        .addOption(
            Option.builder("n")
                .longOpt("nodes")
                .hasArg()
                .argName("NAMES")
                .desc("These nodes (default: all).")
                .get())
        .addOption(
            Option.builder("S").longOpt("single-node").desc("This node alone, without ssh.").get())
        .addOption(
            Option.builder("p")
                .longOpt("hide")
                .hasArg()
                .argName("PATTERN")
                .desc("Also hide the values whose names match; may be repeated.")
                .get())
        .addOption(
            LongOptions.value(
                "max-size", "MB", "Leave the oldest lines out beyond this (default: 50)."));
  }

  static ClusterReport collect(Context context, CommandLine line) throws AdminException {
    TimeSpan span = TimeSpan.of(line, ZonedDateTime.now(ZoneId.systemDefault()));
    String self = context.configuration().node().value();
    List<String> names = line.hasOption("single-node") ? List.of(self) : names(context, line);
    long share = Math.min(MAX_PER_NODE, limit(line) / Math.max(1, names.size()));
    List<String> patterns =
        line.hasOption("hide") ? List.of(line.getOptionValues("hide")) : List.of();
    Predicate<String> hidden = matching(patterns);
    String hiding =
        patterns.stream().map(one -> " --hide=" + Shell.quoted(one)).collect(Collectors.joining());
    Map<String, Element> nodes = new TreeMap<>();
    for (String name : names) {
      Shell shell = NodeShell.of(name, self, NodeShell.BRIEF);
      try {
        nodes.put(
            name,
            NodeName.same(name, self)
                ? NodeReport.collect(context, span, share, new Redaction(hidden))
                : shell.document(
                    "systole report --part -S --max-size "
                        + share / 1e6
                        + " "
                        + span.arguments()
                        + hiding));
      } catch (AdminException e) {
        String why = e.getMessage() + "; " + e.remedy();
        context.terminal().err().println("warning: nothing from " + name + ": " + why);
        nodes.put(name, Element.of("node-report").plus(NodeReport.file("all.missing", why + "\n")));
      }
    }
    return new ClusterReport(span, ImmutableSortedMap.copyOf(nodes));
  }

  private static Predicate<String> matching(List<String> patterns) throws AdminException {
    Predicate<String> any = _ -> false;
    for (String text : patterns) {
      PosixPattern pattern =
          PosixPattern.compile(text)
              .orElseThrow(() ->
                  AdminException.usage(
                      "--hide '" + text + "' can't be read",
                      "Give an extended regular expression."));
      any = any.or(name -> pattern.find(name).isPresent());
    }
    return any;
  }

  /** The events of all nodes, by their own clocks. */
  String timeline() {
    Set<String> events = new TreeSet<>();
    files(NodeReport.LOG).flatMap(String::lines).filter(EVENT.asPredicate()).forEach(events::add);
    Map<String, Element> changes = new TreeMap<>();
    try {
      for (String history : files(NodeReport.CHANGES).toList()) {
        Xml.parse(history).children().stream()
            .filter(one -> !one.attribute("node", "").isEmpty())
            .forEach(one -> changes.putIfAbsent(one.attribute("version", ""), one));
      }
      changes.forEach((version, change) -> {
        Instant time = Instant.parse(change.attribute("time", ""));
        if (!time.isBefore(span.from()) && !time.isAfter(span.to())) {
          events.add(
              lenientFormat(
                  "%s INFO  cib@%s: %s changes the configuration to version %s",
                  NodeLogs.TIME.format(time),
                  change.attribute("node", ""),
                  change.attribute("user", ""),
                  version));
        }
      });
    } catch (XmlException | DateTimeParseException e) {
      events.add("(a history of the configuration can't be read: " + e.getMessage() + ")");
    }
    return events.stream().map(event -> event + "\n").collect(Collectors.joining());
  }

  private Stream<String> files(String name) {
    return nodes.values().stream()
        .flatMap(node -> node.children().stream())
        .filter(file -> file.attribute("name", "").equals(name))
        .map(Element::text);
  }

  private static List<String> names(Context context, CommandLine line) throws AdminException {
    return line.hasOption("nodes")
        ? Splitter.onPattern("[ ,]")
            .omitEmptyStrings()
            .splitToList(String.join(" ", line.getOptionValues("nodes")))
        : context.configuration().engine().members().stream()
            .map(member -> member.node().value())
            .toList();
  }

  private static long limit(CommandLine line) throws AdminException {
    Double megabytes = Doubles.tryParse(line.getOptionValue("max-size", "" + DEFAULT_MEGABYTES));
    if (megabytes == null || megabytes.isNaN() || megabytes <= 0) {
      throw AdminException.usage("--max-size is no size", "Give a number of megabytes.");
    }
    return (long) (megabytes * 1e6);
  }
}
