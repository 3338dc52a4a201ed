package io.systole.tools.command;

import com.google.common.collect.ImmutableList;
import io.systole.tools.command.Command.Example;
import io.systole.tools.command.Command.Usage;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** Builds the usage of a command. */
public final class UsageBuilder {

  private final String words;
  private final String arguments;
  private final String summary;
  private final ImmutableList.Builder<Example> examples = ImmutableList.builder();
  private final Options options = new Options();
  private String description = "";

  public UsageBuilder(String words, String arguments, String summary) {
    this.words = words;
    this.arguments = arguments;
    this.summary = summary;
  }

  public UsageBuilder description(String text) {
    description = text;
    return this;
  }

  /** An example, given by what follows the command's words. */
  public UsageBuilder example(String rest, String effect) {
    examples.add(new Example(("systole " + words + " " + rest).strip(), effect));
    return this;
  }

  public UsageBuilder flag(String name, String text) {
    options.addOption(LongOptions.flag(name, text));
    return this;
  }

  public UsageBuilder value(String name, String argument, String text) {
    options.addOption(LongOptions.value(name, argument, text));
    return this;
  }

  /** An option with a value, and with its first letter as a short name. */
  public UsageBuilder lettered(String name, String argument, String text) {
    options.addOption(
        Option.builder(name.substring(0, 1))
            .longOpt(name)
            .hasArg()
            .argName(argument)
            .desc(text)
            .get());
    return this;
  }

  /** The option that answers the command's question. */
  public UsageBuilder yes() {
    options.addOption(Option.builder("y").longOpt("yes").desc("Do not ask.").get());
    return this;
  }

  public Usage build() {
    return new Usage(words, arguments, summary, description, examples.build(), options);
  }
}
