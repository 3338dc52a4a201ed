package io.systole.tools.report;

import io.systole.admin.AdminException;
import io.systole.admin.timeline.Timeline;
import io.systole.tools.command.Context;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import io.systole.xml.Xml;
import java.util.List;
import org.apache.commons.cli.CommandLine;

/** {@code systole timeline}: shows the events of all nodes in the order of time. */
public final class TimelineCommand implements ReadingCommand<Timeline> {

  private static final String FROM = "1h";

  @Override
  public Usage usage() {
    return new Usage("timeline", "", "Show what happened on all nodes, and why")
        .description(
            "Shows changes of the configuration and of the membership, failures,"
                + " the coordinator's decisions with their reasons, fencing, starts and"
                + " stops. Times are in UTC. A node that does not answer through the"
                + " cluster is asked by ssh.")
        .example("--from 10min", "shows the last ten minutes")
        .options(ReportOptions.ofJournals(FROM))
        .flag("part", "Print the events as XML. Nodes ask each other so.");
  }

  @Override
  public Class<Timeline> result() {
    return Timeline.class;
  }

  @Override
  public Timeline ask(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    return Timeline.read(context, ReportOptions.read(context, line, FROM));
  }

  @Override
  public void print(Context context, CommandLine line, Timeline timeline) {
    if (line.hasOption("part")) {
      context.terminal().document(Xml.writeIndented(timeline.journal()));
    } else {
      warn(context, timeline.gaps());
      timeline.lines().forEach(context.terminal()::line);
    }
  }

  static void warn(Context context, List<Timeline.Gap> gaps) {
    gaps.forEach(
        gap -> context.caller().notices().accept("warning: " + gap.node() + ": " + gap.reason()));
  }
}
