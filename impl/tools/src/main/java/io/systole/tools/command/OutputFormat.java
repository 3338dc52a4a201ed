package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** For whom a command writes: a person, or a program. */
public enum OutputFormat {
  TEXT("text"),
  XML("xml");

  static final String OPTION = "output-as";

  private final String text;

  OutputFormat(String text) {
    this.text = text;
  }

  public static Option option() {
    return CommandOptions.value(OPTION, "FORMAT", "text (the default) or xml");
  }

  /** The option with the formats of one command. */
  public static Option option(ReadingCommand<?> command) {
    List<String> formats = new ArrayList<>(command.formats());
    formats.set(0, formats.getFirst() + " (the default)");
    return CommandOptions.value(
        OPTION, "FORMAT", String.join(", ", formats) + " or " + JsonOutput.FORMAT);
  }

  /** Refuses a format that the command does not have. */
  public static void check(ReadingCommand<?> command, CommandLine line) throws AdminException {
    String asked = line.getOptionValue(OPTION, JsonOutput.FORMAT);
    if (!asked.equals(JsonOutput.FORMAT) && !command.formats().contains(asked)) {
      throw AdminException.usage(
          "there is no output format '" + asked + "'",
          "There are: " + String.join(", ", command.formats()) + ", " + JsonOutput.FORMAT + ".");
    }
  }

  /** The format that was asked for. */
  public static OutputFormat of(CommandLine line) throws AdminException {
    String asked = line.getOptionValue(OPTION, TEXT.text);
    for (OutputFormat format : values()) {
      if (format.text.equals(asked)) {
        return format;
      }
    }
    throw AdminException.usage(
        "there is no output format '" + asked + "'", "There are: text, xml.");
  }

  /** Whether a program is to read the answer, of a command that may have no such option. */
  public static boolean isXml(CommandLine line) {
    return XML.text.equals(line.getOptionValue(OPTION));
  }

  /**
   * Writes a result for programs, in the envelope that all results have.
   *
   * @param request the command line's words
   * @param code how the command ends
   */
  public static void print(Terminal terminal, String request, Element result, ExitCode code) {
    Element whole =
        Element.builder("systole-result")
            .attribute("api-version", "1.0")
            .attribute("request", request)
            .child(result)
            .child(
                Element.of(
                    "status", "code", Integer.toString(code.status()), "message", code.name()))
            .build();
    terminal.document(Xml.writeIndented(whole));
  }
}
