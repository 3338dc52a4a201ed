package io.systole.tools.command;

import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** A command's syntax and description: the source of its parser, help, man page and completion. */
public final class Usage {

  /** An example in the help: a whole command line and its effect. */
  public record Example(String line, String effect) {}

  private final String words;
  private final String arguments;
  private final String summary;
  private final List<Example> examples = new ArrayList<>();
  private final Options options = new Options();
  private String description = "";

  /**
   * @param words the name of the command, such as {@code node standby}
   * @param arguments the words that follow the name, such as {@code [NODE]}
   * @param summary a one-line description
   */
  public Usage(String words, String arguments, String summary) {
    this.words = words;
    this.arguments = arguments;
    this.summary = summary;
  }

  public String words() {
    return words;
  }

  public String arguments() {
    return arguments;
  }

  public String summary() {
    return summary;
  }

  public String description() {
    return description;
  }

  public Usage description(String text) {
    description = text;
    return this;
  }

  public List<Example> examples() {
    return List.copyOf(examples);
  }

  /** Adds an example, given by the words that follow the name of the command. */
  public Usage example(String rest, String effect) {
    return exampleLine(("systole " + words + " " + rest).strip(), effect);
  }

  /** Adds an example that does not begin with the command, such as a pipeline. */
  public Usage exampleLine(String line, String effect) {
    examples.add(new Example(line, effect));
    return this;
  }

  /** The command's own options, without those that all commands have. */
  public Options options() {
    return options;
  }

  public Usage options(Options more) {
    return options(more.getOptions());
  }

  public Usage options(Iterable<Option> more) {
    more.forEach(options::addOption);
    return this;
  }

  public Usage option(Option option) {
    return options(List.of(option));
  }

  public Usage flag(String name, String text) {
    return option(CommandOptions.flag(name, text));
  }

  public Usage flag(char letter, String name, String text) {
    return option(CommandOptions.flag(letter, name, text));
  }

  public Usage value(String name, String argument, String text) {
    return option(CommandOptions.value(name, argument, text));
  }

  public Usage value(char letter, String name, String argument, String text) {
    return option(CommandOptions.value(letter, name, argument, text));
  }

  public Usage yes() {
    return flag('y', "yes", "Do not ask.");
  }
}
