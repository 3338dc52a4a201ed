package io.systole.tools.command;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import org.apache.commons.cli.CommandLine;

/**
 * A command that asks one question and prints the answer, in the format that {@code --output-as}
 * selects. In JSON the answer is the record {@code R}, so the names of its components are a public
 * interface. The schemas are in {@code schemas/json}.
 */
public interface ReadingCommand<R extends Record> extends Command {

  Class<R> result();

  R ask(Context context, CommandLine line) throws AdminException;

  /** Prints the answer in any format but JSON. */
  void print(Context context, CommandLine line, R result) throws AdminException;

  default ExitCode exitCode(R result) {
    return ExitCode.OK;
  }

  /** The names of the formats that {@link #print} can write. The first is the default. */
  default ImmutableList<String> formats() {
    return usage().options().hasLongOption(OutputFormat.OPTION)
        ? ImmutableList.of("text", "xml")
        : ImmutableList.of("text");
  }

  @Override
  default ExitCode run(Context context, CommandLine line) throws AdminException {
    OutputFormat.check(this, line);
    R result = ask(context, line);
    ExitCode code = exitCode(result);
    if (JsonOutput.isAsked(line)) {
      JsonOutput.print(context.terminal(), usage().words(), result, code);
    } else {
      print(context, line, result);
    }
    return code;
  }
}
