package io.systole.tools.report;

import io.systole.admin.AdminException;
import io.systole.admin.past.Moment;
import io.systole.admin.past.PastSnapshot;
import io.systole.admin.timeline.EventTexts;
import io.systole.kernel.PlainText;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.Context;
import io.systole.tools.command.Terminal;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** Handles {@code --at TIME}, which makes a command answer from a stored snapshot. */
public final class PastTimeOptions {

  private static final String AT = "at";

  private PastTimeOptions() {}

  public static Options all() {
    return new Options()
        .addOption(
            CommandOptions.value(
                AT, "TIME", "Answer for an earlier time: a date and time, or how long ago."))
        .addOption(
            CommandOptions.value("nodes", "NAMES", "With --at: ask these nodes (default: all)."))
        .addOption(
            CommandOptions.flag(
                "no-ssh", "With --at: leave out nodes that do not answer through the cluster."));
  }

  /**
   * Whether {@code --at} is given.
   *
   * @param other an option that is refused together with {@code --at}
   */
  public static boolean isAsked(CommandLine line, String other) throws AdminException {
    if (line.hasOption(AT) && line.hasOption(other)) {
      throw AdminException.usage("--at does not go with --" + other, "Leave one of them out.");
    }
    for (String companion : List.of("nodes", "no-ssh")) {
      if (line.hasOption(companion) && !line.hasOption(AT)) {
        throw AdminException.usage("--" + companion + " needs --at", "Add --at TIME.");
      }
    }
    return line.hasOption(AT);
  }

  /** Fetches from the nodes the snapshot of the cluster at the time in {@code --at}. */
  public static PastSnapshot read(Context context, CommandLine line) throws AdminException {
    return PastSnapshot.at(
        context,
        PastSnapshot.when(
            line.getOptionValue(AT),
            ZonedDateTime.now(ZoneId.systemDefault()),
            ReportOptions.nodes(line),
            !line.hasOption("no-ssh")));
  }

  /** Prints the requested time, the chosen snapshot, and the events that the snapshot lacks. */
  public static void printBasis(Context context, Moment moment) {
    Terminal terminal = context.terminal();
    TimelineCommand.warn(context, moment.gaps());
    terminal.line(
        PlainText.line(
            "At " + EventTexts.TIME.format(moment.at()) + ", by " + moment.source().text() + "."));
    moment.notes().forEach(note -> terminal.line(PlainText.line(note)));
    if (!moment.since().isEmpty()) {
      terminal.line("It does not show these later events:");
      moment
          .since()
          .forEach(event ->
              terminal.line(
                  "  "
                      + EventTexts.TIME.format(event.time())
                      + " "
                      + PlainText.line(event.text())));
    }
  }
}
