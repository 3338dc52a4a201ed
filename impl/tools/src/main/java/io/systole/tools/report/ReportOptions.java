package io.systole.tools.report;

import com.google.common.base.Splitter;
import com.google.common.primitives.Doubles;
import io.systole.admin.AdminException;
import io.systole.admin.timeline.TimeSpan;
import io.systole.admin.timeline.TimelineScope;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.Context;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** The options that choose the nodes and the time of a report or a timeline. */
final class ReportOptions {

  private static final int DEFAULT_MEGABYTES = 50;

  private ReportOptions() {}

  static Options ofJournals(String from) {
    return all(from)
        .addOption(
            CommandOptions.flag(
                "no-ssh", "Leave out nodes that do not answer through the cluster."));
  }

  static Options all(String from) {
    return new Options()
        .addOption(
            CommandOptions.value(
                'f',
                "from",
                "TIME",
                "A date and time, or how long ago, as in 30min (default: " + from + ")."))
        .addOption(CommandOptions.value('t', "to", "TIME", "Likewise (default: now)."))
        .addOption(CommandOptions.value('n', "nodes", "NAMES", "These nodes (default: all)."))
        .addOption(CommandOptions.flag('S', "single-node", "This node alone, without ssh."))
        .addOption(
            CommandOptions.value(
                'p', "hide", "PATTERN", "Also hide the values whose names match; may be repeated."))
        .addOption(
            CommandOptions.value(
                "max-size", "MB", "Leave the oldest lines out beyond this (default: 50)."));
  }

  /** Reads the time span and the nodes from the command line. */
  static TimelineScope read(Context context, CommandLine line, String from) throws AdminException {
    TimeSpan span =
        TimeSpan.of(
            line.getOptionValue("from", from),
            line.getOptionValue("to", "0s"),
            ZonedDateTime.now(ZoneId.systemDefault()));
    List<String> nodes =
        line.hasOption("single-node")
            ? List.of(context.configuration().node().value())
            : nodes(line);
    return new TimelineScope(
        span, nodes, CommandOptions.values(line, "hide"), limit(line), !line.hasOption("no-ssh"));
  }

  /** The names in {@code --nodes}. An empty list means all nodes. */
  static List<String> nodes(CommandLine line) {
    return Splitter.onPattern("[ ,]")
        .omitEmptyStrings()
        .splitToList(String.join(" ", CommandOptions.values(line, "nodes")));
  }

  private static long limit(CommandLine line) throws AdminException {
    Double megabytes = Doubles.tryParse(line.getOptionValue("max-size", "" + DEFAULT_MEGABYTES));
    if (megabytes == null || megabytes.isNaN() || megabytes <= 0) {
      throw AdminException.usage("--max-size is no size", "Give a number of megabytes.");
    }
    return (long) (megabytes * 1e6);
  }
}
