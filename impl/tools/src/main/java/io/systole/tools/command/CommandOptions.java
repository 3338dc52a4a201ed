package io.systole.tools.command;

import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** Factories for options. A flag has no value, and {@code letter} is the short name. */
public final class CommandOptions {
  private CommandOptions() {}

  public static Option flag(String name, String description) {
    return Option.builder().longOpt(name).desc(description).get();
  }

  public static Option flag(char letter, String name, String description) {
    return Option.builder(String.valueOf(letter)).longOpt(name).desc(description).get();
  }

  public static Option value(String name, String argument, String description) {
    return Option.builder().longOpt(name).hasArg().argName(argument).desc(description).get();
  }

  public static Option value(char letter, String name, String argument, String description) {
    return Option.builder(String.valueOf(letter))
        .longOpt(name)
        .hasArg()
        .argName(argument)
        .desc(description)
        .get();
  }

  /** The values of an option that may be repeated. */
  public static List<String> values(CommandLine line, String name) {
    return line.hasOption(name) ? List.of(line.getOptionValues(name)) : List.of();
  }
}
