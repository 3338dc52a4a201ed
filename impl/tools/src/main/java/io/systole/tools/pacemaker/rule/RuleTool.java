package io.systole.tools.pacemaker.rule;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.admin.AdminException;
import io.systole.admin.documents.XmlInputDocuments;
import io.systole.admin.rules.RuleCheck;
import io.systole.cib.rules.RuleStatus;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ToolException;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code crm_rule}: checks whether rules are in effect at a given time. */
public final class RuleTool implements PacemakerCommand {

  @Override
  public String name() {
    return "crm_rule";
  }

  @Override
  public String summary() {
    return "Tell whether rules hold (exit status 0), are over (110), to come (111) or not"
        + " satisfied (113).";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .flag("c", "check", "Check whether the rules hold.")
        .value("r", "rule", "ID", "The rule; may be given more than once.")
        .value("d", "date", "DATE", "The moment (default: now).")
        .value("X", "xml-text", "XML", "The CIB itself; - for standard input.")
        .addFormat()
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    if (!line.hasOption("check") || !line.hasOption("rule")) {
      throw ToolException.terse(
          ExitCode.USAGE,
          line.hasOption("check") ? "--check requires use of --rule=" : "No mode operation given",
          "Give --check --rule=ID.");
    }
    RuleCheck check =
        new RuleCheck(cib(context, line), RuleCheck.moment(line.getOptionValue("date")));
    TextOrXmlOutput answer = new TextOrXmlOutput(context, line);
    ExitCode exit = ExitCode.OK;
    for (String id : List.of(line.getOptionValues("rule"))) {
      Optional<Element> rule = check.rule(id);
      String obstacle = rule.map(RuleTool::obstacle).orElse("not found");
      ExitCode code =
          rule.map(r -> obstacle.isEmpty() ? ExitCode.of(status(check, r)) : ExitCode.UNIMPLEMENTED)
              .orElse(ExitCode.NO_SUCH);
      exit = code == ExitCode.OK ? exit : code;
      answer.add(
          Element.builder("rule-check")
              .attribute("rule-id", id)
              .attribute("rc", code.status())
              .build());
      if (rule.isPresent() && obstacle.isEmpty()) {
        answer.note(lenientFormat("Rule %s %s", id, words(status(check, rule.get()))));
      } else {
        answer.warn(
            lenientFormat(
                "Could not determine whether rule %s is in effect: Rule %s", id, obstacle));
      }
    }
    return answer.end(exit);
  }

  /** The reason why {@code crm_rule} cannot check this rule, or "" if there is none. */
  private static String obstacle(Element rule) {
    long dates = rule.descendants().filter(part -> part.is("date_expression")).count();
    if (dates == 0) {
      return "does not have a date expression";
    }
    return dates > 1 ? "has more than one date expression" : "";
  }

  /** Evaluates only the rule's date expression, and ignores its other conditions. */
  private static RuleStatus status(RuleCheck check, Element rule) {
    Element date =
        rule.withChildren(rule.descendants().filter(part -> part.is("date_expression")).toList());
    return check.answers(date, RuleCheck.Asked.NOTHING).getFirst().explanation().status();
  }

  private static String words(RuleStatus status) {
    return switch (status) {
      case IN_EFFECT -> "is still in effect";
      case NOT_YET -> "has not yet taken effect";
      case EXPIRED -> "is expired";
      case UNSATISFIED -> "is not satisfied";
    };
  }

  private static Element cib(Context context, CommandLine line) throws AdminException {
    String text = line.getOptionValue("xml-text");
    if (text == null) {
      return context.cib().query("");
    }
    try {
      return text.equals("-") ? XmlInputDocuments.read("-") : XmlInputDocuments.parse(text);
    } catch (AdminException e) {
      throw ToolException.inWords(
          e, "Couldn't parse input " + (text.equals("-") ? "from STDIN" : "string: " + text));
    }
  }
}
