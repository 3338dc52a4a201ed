package io.systole.tools.report;

import com.google.common.base.Splitter;
import com.google.common.primitives.Doubles;
import io.systole.admin.AdminException;
import io.systole.admin.timeline.Selection;
import io.systole.admin.timeline.TimeSpan;
import io.systole.tools.command.Context;
import io.systole.tools.command.LongOptions;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** The options that choose the nodes and the time of a report or a timeline. */
final class ReportOptions {

  private static final int DEFAULT_MEGABYTES = 50;

  private ReportOptions() {}

  static Options ofJournals(String from) {
    return all(from)
        .addOption(
            LongOptions.flag("no-ssh", "Leave out nodes that do not answer through the cluster."));
  }

  static Options all(String from) {
    return new Options()
        .addOption(
            Option.builder("f")
                .longOpt("from")
                .hasArg()
                .argName("TIME")
                .desc("A date and time, or how long ago, as in 30min (default: " + from + ").")
                .get())
        .addOption(
            Option.builder("t")
                .longOpt("to")
                .hasArg()
                .argName("TIME")
                .desc("Likewise (default: now).")
                .get())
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

  /**
   * Reads the options.
   *
   * @param from the default of {@code --from}
   */
  static Selection read(Context context, CommandLine line, String from) throws AdminException {
    TimeSpan span =
        TimeSpan.of(
            line.getOptionValue("from", from),
            line.getOptionValue("to", "0s"),
            ZonedDateTime.now(ZoneId.systemDefault()));
    List<String> nodes =
        line.hasOption("single-node")
            ? List.of(context.configuration().node().value())
            : nodes(line);
    return new Selection(
        span, nodes, LongOptions.values(line, "hide"), limit(line), !line.hasOption("no-ssh"));
  }

  /** The names in {@code --nodes}; none for all nodes. */
  static List<String> nodes(CommandLine line) {
    return Splitter.onPattern("[ ,]")
        .omitEmptyStrings()
        .splitToList(String.join(" ", LongOptions.values(line, "nodes")));
  }

  private static long limit(CommandLine line) throws AdminException {
    Double megabytes = Doubles.tryParse(line.getOptionValue("max-size", "" + DEFAULT_MEGABYTES));
    if (megabytes == null || megabytes.isNaN() || megabytes <= 0) {
      throw AdminException.usage("--max-size is no size", "Give a number of megabytes.");
    }
    return (long) (megabytes * 1e6);
  }
}
