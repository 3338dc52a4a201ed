package io.systole.tools.rules;

import io.systole.admin.AdminException;
import io.systole.admin.rules.RuleCheck;
import io.systole.admin.rules.RuleResults;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.values.Values;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import io.systole.tools.simulate.CibSource;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** {@code systole rule}: shows whether rules hold, and why. */
public final class RuleCommand implements ReadingCommand<RuleResults> {

  @Override
  public Usage usage() {
    return new Usage("rule", "[RULE...]", "Show whether rules hold, and why")
        .description(
            "RULE is the id of a rule; without one all are shown. A rule about nodes is shown per"
                + " node, unless one is named. The status is 0 if every rule holds; else that of"
                + " the first that does not: 110 if its time is over, 111 if it is to come, 113 if"
                + " it is something else than time.")
        .example("", "shows all rules of the cluster")
        .example(
            "web-in-office-hours --date '2026-12-24 18:00'", "shows whether a rule will hold then")
        .example(
            "big-nodes --node node2 --cib saved.xml",
            "shows why a rule of a saved CIB holds on a node")
        .value("cib", "FILE", "Take the CIB of a file instead of the cluster's.")
        .value("date", "DATE", "The moment, as ISO 8601 writes it (default: now).")
        .value("node", "NODE", "The node that is meant.")
        .value("resource", "RESOURCE", "The resource that is meant.")
        .value("operation", "NAME", "The operation that is meant.")
        .value("interval", "TIME", "The interval of the operation (default: 0).")
        .option(OutputFormat.option());
  }

  @Override
  public Class<RuleResults> result() {
    return RuleResults.class;
  }

  @Override
  public RuleResults ask(Context context, CommandLine line) throws AdminException {
    RuleCheck check =
        new RuleCheck(
            CibSource.named(context, line), RuleCheck.moment(line.getOptionValue("date")));
    RuleCheck.Asked asked =
        check.asked(
            Optional.ofNullable(line.getOptionValue("node")),
            Optional.ofNullable(line.getOptionValue("resource")),
            operation(line));
    return RuleResults.of(check, line.getArgList(), asked);
  }

  @Override
  public ExitCode exitCode(RuleResults results) {
    return results.results().stream()
        .map(one -> ExitCode.of(one.explanation().status()))
        .filter(code -> code != ExitCode.OK)
        .findFirst()
        .orElse(ExitCode.OK);
  }

  @Override
  public void print(Context context, CommandLine line, RuleResults results) {
    Terminal terminal = context.terminal();
    if (OutputFormat.isXml(line)) {
      Element all =
          Element.of("rules")
              .withChildren(results.results().stream().map(RuleCommand::xml).toList());
      OutputFormat.print(terminal, "rule", all, exitCode(results));
      return;
    }
    for (RuleResults.Result one : results.results()) {
      String where = one.node().map(node -> " on " + node).orElse("");
      terminal.line("Rule " + one.rule() + " " + one.explanation().status().words() + where);
      one.explanation().toText().lines().forEach(text -> terminal.line("    " + text));
    }
  }

  private static Element xml(RuleResults.Result result) {
    return Element.builder("rule-check")
        .attribute("rule-id", result.rule())
        .attribute("node", result.node())
        .attribute("rc", ExitCode.of(result.explanation().status()).status())
        .child(result.explanation().toXml())
        .build();
  }

  private static Optional<RuleInput.Operation> operation(CommandLine line) throws AdminException {
    String interval = line.getOptionValue("interval", "0");
    Duration read =
        Values.strictDuration(interval)
            .orElseThrow(() ->
                AdminException.usage(
                    "--interval '" + interval + "' is no time", "Write it as in 10s."));
    return Optional.ofNullable(line.getOptionValue("operation"))
        .map(name -> new RuleInput.Operation(name, read.toMillis()));
  }
}
