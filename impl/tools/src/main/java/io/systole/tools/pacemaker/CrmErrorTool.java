package io.systole.tools.pacemaker;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.primitives.Ints;
import io.systole.admin.AdminException;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ResultCode;
import io.systole.xml.Element;
import java.util.Locale;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code crm_error}: explains an exit status or a function's return code. */
public final class CrmErrorTool implements PacemakerCommand {

  @Override
  public String name() {
    return "crm_error";
  }

  @Override
  public String summary() {
    return "Show what result codes mean. Give negative ones after --.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .flag("n", "name", "Show the names of the codes as well.")
        .flag("l", "list", "Show all codes.")
        .flag("X", "exit", "The codes are exit statuses of commands.")
        .flag("r", "rc", "The codes are return codes of functions, not those of older ones.")
        .flag("V", "verbose", "Accepted, and without effect.")
        .addFormat()
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    ResultCode.Family family =
        line.hasOption("exit")
            ? ResultCode.Family.EXIT
            : line.hasOption("rc") ? ResultCode.Family.RETURN : ResultCode.Family.LEGACY;
    boolean named = line.hasOption("name");
    TextOrXmlOutput answer = new TextOrXmlOutput(context, line);
    if (line.hasOption("list")) {
      for (ResultCode code : family.all()) {
        String words =
            named ? String.format(Locale.ROOT, "%-26s  %s", code.name(), code.description()) : "";
        answer.add(
            String.format(
                Locale.ROOT, "%5d: %s", code.number(), named ? words : code.description()),
            element(code, named));
      }
      return answer.end(ExitCode.OK);
    }
    if (line.getArgList().isEmpty()) {
      throw AdminException.usage("no code was given", "Give one or more, or --list.");
    }
    for (String word : line.getArgList()) {
      ResultCode code = family.of(number(word));
      answer.add(
          named ? lenientFormat("%s - %s", code.name(), code.description()) : code.description(),
          element(code, named));
    }
    return answer.end(ExitCode.OK);
  }

  private static int number(String word) throws AdminException {
    Integer number = Ints.tryParse(word.strip());
    if (number == null) {
      throw AdminException.usage("'" + word + "' is no result code", "Give a whole number.");
    }
    return number;
  }

  private static Element element(ResultCode code, boolean named) {
    Element.Builder element = Element.builder("result-code").attribute("code", code.number());
    if (named) {
      element.attribute("name", code.name());
    }
    return element.attribute("description", code.description()).build();
  }
}
