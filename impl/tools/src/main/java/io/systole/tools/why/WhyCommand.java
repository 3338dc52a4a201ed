package io.systole.tools.why;

import io.systole.admin.AdminException;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.problems.StatusReport;
import io.systole.admin.view.CibWithAclUser;
import io.systole.admin.why.Reasons;
import io.systole.scheduler.state.Origin;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.PointInTimeCommand;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import io.systole.tools.report.PastTimeOptions;
import io.systole.tools.simulate.CibSource;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** {@code systole why RESOURCE [on NODE]}: explains the placement of a resource. */
public final class WhyCommand implements ReadingCommand<Reasons>, PointInTimeCommand {

  static final Option CIB =
      CommandOptions.value(
          "cib", "FILE", "Take the CIB of a file (- for standard input) instead of the cluster's.");

  @Override
  public Usage usage() {
    return new Usage(
            "why", "RESOURCE [on NODE] | NODE", "Explain why a resource is where it is, or is not")
        .description(
            "Answers from the same decisions that the cluster makes: what becomes of the resource,"
                + " why it is (not) on a node, how the nodes score and what each score is made of,"
                + " and which elements of the configuration decided. Of a node it explains why it"
                + " is treated as it is. Nothing is changed.")
        .example("web", "explains why web is where it is")
        .example("web on node2", "explains why web is, or is not, on node2")
        .example("node2", "explains why node2 is, or is not, to be fenced")
        .example("web --at 14:05", "explains where web was then, and its last move")
        .example("web --cib saved.xml", "asks about a saved CIB")
        .option(CIB)
        .options(PastTimeOptions.all());
  }

  @Override
  public Class<Reasons> result() {
    return Reasons.class;
  }

  @Override
  public ReadingCommand<?> past() {
    return new PastWhyCommand(usage());
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    return PastTimeOptions.isAsked(line, CIB.getLongOpt())
        ? past().run(context, line)
        : ReadingCommand.super.run(context, line);
  }

  /** Checks the arguments, and returns NODE if they are {@code RESOURCE on NODE}. */
  static Optional<String> onNode(CommandLine line) throws AdminException {
    List<String> words = line.getArgList();
    boolean onNode = words.size() == 3 && words.get(1).equals("on");
    if (words.size() != 1 && !onNode) {
      throw AdminException.usage(
          words.isEmpty() ? "RESOURCE is missing" : "'" + String.join(" ", words) + "' is unclear",
          "Write: systole why RESOURCE, or: systole why RESOURCE on NODE");
    }
    return onNode ? Optional.of(words.get(2)) : Optional.empty();
  }

  @Override
  public Reasons ask(Context context, CommandLine line) throws AdminException {
    Optional<String> onNode = onNode(line);
    Origin origin = CibSource.origin(line);
    String name = line.getArgList().getFirst();
    if (origin == Origin.LIVE) {
      return Reasons.ask(context, name, onNode, origin);
    }
    Element cib = CibSource.named(context, line);
    return new Reasons.WhyQuestion(name, onNode, origin, List.of())
        .answer(CibWithAclUser.of(cib))
        .with(StatusReport.at(cib, SavedCib.now(cib)));
  }

  @Override
  public void print(Context context, CommandLine line, Reasons reasons) {
    context.terminal().out().print(new WhyText(context.terminal()).write(reasons));
  }
}
