package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.admin.json.RecordJson;
import java.util.Collections;
import java.util.List;
import org.apache.commons.cli.CommandLine;

/** Writes the result or the failure of a command as one line of JSON on standard output. */
public final class JsonOutput {

  static final String FORMAT = "json";

  /** The format's version. It rises only if a JSON key is removed or changes its meaning. */
  public static final int VERSION = 1;

  private JsonOutput() {}

  /** The JSON output of a command that has a result. */
  public record Success(int version, String command, int exitStatus, Record result) {}

  record Failure(int version, String command, int exitStatus, Problem error) {}

  public record Problem(AdminException.Kind kind, String problem, String remedy) {}

  public static boolean isAsked(CommandLine line) {
    return FORMAT.equals(line.getOptionValue(OutputFormat.OPTION));
  }

  /** Whether the raw arguments ask for JSON. This also works for an invalid command line. */
  public static boolean isAsked(List<String> args) {
    String option = "--" + OutputFormat.OPTION;
    return args.contains(option + "=" + FORMAT)
        || Collections.indexOfSubList(args, List.of(option, FORMAT)) >= 0;
  }

  /** Writes the result of a command. {@code command} is the command's name. */
  public static void print(Terminal terminal, String command, Record result, ExitCode code) {
    terminal.document(RecordJson.of(new Success(VERSION, command, code.status(), result)) + "\n");
  }

  public static void print(Terminal terminal, String command, AdminException failure) {
    Problem problem = new Problem(failure.kind(), failure.getMessage(), failure.remedy());
    int status = ExitCode.of(failure).status();
    terminal.document(RecordJson.of(new Failure(VERSION, command, status, problem)) + "\n");
  }
}
