package io.systole.tools.pacemaker;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.cib.resources.PosixRegex;
import io.systole.cib.values.Values;
import io.systole.tools.command.OutputFormat;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** Builds the options of a Pacemaker command, and reads their values. */
public final class PacemakerOptions {

  /** The option that names the output file, in commands that support XML output. */
  public static final String OUTPUT_TO = "output-to";

  private final Options options = new Options();

  public PacemakerOptions flag(String letter, String name, String what) {
    Option.Builder option = letter.isEmpty() ? Option.builder() : Option.builder(letter);
    options.addOption(option.longOpt(name).desc(what).get());
    return this;
  }

  public PacemakerOptions value(String letter, String name, String argument, String what) {
    Option.Builder option = letter.isEmpty() ? Option.builder() : Option.builder(letter);
    options.addOption(option.longOpt(name).hasArg().argName(argument).desc(what).get());
    return this;
  }

  /** An option whose value may be omitted. */
  public PacemakerOptions optional(String letter, String name, String argument, String what) {
    options.addOption(
        (letter.isEmpty() ? Option.builder() : Option.builder(letter))
            .longOpt(name)
            .hasArg()
            .optionalArg(true)
            .argName(argument)
            .desc(what)
            .get());
    return this;
  }

  /** Adds a flag that stands for zero or more other options, listed in {@code meaning}. */
  public PacemakerOptions flagAlias(String letter, String name, String... meaning) {
    return valueAlias(letter, name, "", meaning);
  }

  /**
   * Adds an option with a value as an alias: {@code --uname X} can stand for {@code --node X}. If
   * the alias expands to several options, the last one receives the value.
   */
  public PacemakerOptions valueAlias(
      String letter, String name, String argument, String... meaning) {
    options.addOption(new OptionAlias(letter, name, argument, ImmutableList.copyOf(meaning)));
    return this;
  }

  /** Adds the legacy aliases of {@code crm_attribute} and its wrappers, such as --get-value. */
  public PacemakerOptions addOlderNames() {
    return flagAlias("", "get-value", "--query")
        .flagAlias("", "delete-attr", "--delete")
        .flagAlias("Q", "silent", "--quiet")
        .valueAlias("U", "uname", "NODE", "--node");
  }

  /** Adds {@code --output-as} and {@code --output-to}, for commands with XML output. */
  public PacemakerOptions addFormat() {
    options.addOption(OutputFormat.option());
    return value("", OUTPUT_TO, "FILE", "Write the result there; - is standard output.");
  }

  public Options get() {
    return options;
  }

  public static String needed(CommandLine line, String name) throws AdminException {
    String value = line.getOptionValue(name);
    if (value == null) {
      throw AdminException.usage("--" + name + " is missing", "See --help.");
    }
    return value;
  }

  /** Requires exactly one of the named options, and returns its name. */
  public static String theOne(CommandLine line, String... names) throws AdminException {
    String given = null;
    for (String name : names) {
      if (line.hasOption(name)) {
        if (given != null) {
          throw AdminException.usage(
              "--" + given + " and --" + name + " exclude each other", "Give one of them.");
        }
        given = name;
      }
    }
    if (given == null) {
      throw AdminException.usage(
          "nothing was asked for", "Give one of --" + String.join(", --", names) + ".");
    }
    return Objects.requireNonNull(given);
  }

  /** The value of an option that is a time, such as {@code 30} or {@code 2min}. */
  public static Optional<Duration> time(CommandLine line, String name) throws AdminException {
    String value = line.getOptionValue(name);
    if (value == null) {
      return Optional.empty();
    }
    return Optional.of(
        Values.strictDuration(value)
            .filter(time -> !time.isNegative())
            .orElseThrow(() ->
                AdminException.usage(
                    "--" + name + " '" + value + "' is no time", "Write it as 30, 30s or 2min.")));
  }

  /** A filter for the names that {@code --pattern} matches. */
  public static Predicate<String> pattern(CommandLine line) throws AdminException {
    String text = needed(line, "pattern");
    PosixRegex pattern =
        PosixRegex.compile(text)
            .orElseThrow(() ->
                AdminException.usage(
                    "--pattern '" + text + "' can't be read",
                    "Give an extended regular expression."));
    return name -> pattern.find(name).isPresent();
  }
}
