package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** The output format of a command: text for people, or XML for programs. */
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

  /** The option {@code --output-as}, listing the formats of the given command. */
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

  /** The format that {@code --output-as} requests; text by default. */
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

  /** Whether XML output is requested. False for a command without {@code --output-as}. */
  public static boolean isXml(CommandLine line) {
    return XML.text.equals(line.getOptionValue(OPTION));
  }

  /**
   * Writes a result as XML, in a {@code <systole-result>} element that also has the command line
   * ({@code request}) and the exit status.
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
