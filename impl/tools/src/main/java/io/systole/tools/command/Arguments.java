package io.systole.tools.command;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.cib.NameValueArguments;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** The arguments and options of a command line. Error messages quote the command's usage. */
public record Arguments(Usage usage, CommandLine line) {

  /** The argument at an index, counted from 0. */
  public String word(int place) throws AdminException {
    return from(place).getFirst();
  }

  /** The arguments from an index on. At least one is required. */
  public ImmutableList<String> from(int place) throws AdminException {
    if (place >= line.getArgList().size()) {
      throw wrong("an argument is missing");
    }
    return rest(place);
  }

  /** The arguments from an index on, if any. */
  public ImmutableList<String> rest(int place) {
    return line.getArgList().stream().skip(place).collect(ImmutableList.toImmutableList());
  }

  /** The argument at an index. No further argument may follow. */
  public String last(int place) throws AdminException {
    return optionalLast(place).orElseThrow(() -> wrong("an argument is missing"));
  }

  public Optional<String> optionalLast(int place) throws AdminException {
    List<String> words = rest(place);
    if (words.size() > 1) {
      throw wrong("'" + words.get(1) + "' is one argument too many");
    }
    return words.stream().findFirst();
  }

  public boolean has(String option) {
    return line.hasOption(option);
  }

  public Optional<String> value(String option) {
    return Optional.ofNullable(line.getOptionValue(option));
  }

  public ImmutableList<String> values(String option) {
    return ImmutableList.copyOf(CommandOptions.values(line, option));
  }

  /** The values of a repeated option that have the form {@code NAME=VALUE}. */
  public ImmutableMap<String, String> pairs(String option) throws AdminException {
    return NameValueArguments.parse(values(option));
  }

  public AdminException wrong(String problem) {
    return AdminException.usage(
        problem, "Write: systole " + usage.words() + " " + usage.arguments());
  }
}
