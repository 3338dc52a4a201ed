package io.systole.tools;

import io.systole.admin.Caller;
import io.systole.testing.LoneNode;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/** Runs a command line of {@code systole} in this process. */
public final class Invocation {

  private Invocation() {}

  /**
   * Runs a command line and returns its standard output.
   *
   * @param folder where the files lie that it names, those whose names end in {@code .xml}
   */
  public static String of(String line, Path folder) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream printer = new PrintStream(out, true, StandardCharsets.UTF_8);
    PrintStream nowhere =
        new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
    new Systole(CommandTable.all(), new Terminal(printer, nowhere, false)).run(args(line, folder));
    return out.toString(StandardCharsets.UTF_8);
  }

  /** How a command ended, and all that it printed. */
  public record Answer(ExitCode code, String text) {}

  /** Runs a command line and returns its result. */
  public static Answer answer(String... args) {
    return answer(Caller::ofProcess, args);
  }

  /** The same in another environment. */
  public static Answer answer(UnaryOperator<String> environment, String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream printer = new PrintStream(out, true, StandardCharsets.UTF_8);
    ExitCode code =
        new Systole(CommandTable.all(), new Terminal(printer, printer, false), environment)
            .run(List.of(args));
    return new Answer(code, out.toString(StandardCharsets.UTF_8));
  }

  static List<String> args(String line, Path folder) {
    return Arrays.stream(line.split(" ", -1))
        .map(arg -> arg.endsWith(".xml") ? folder.resolve(arg).toString() : arg)
        .toList();
  }

  /** Runs a command line against a node. */
  public static Answer on(LoneNode node, String... args) {
    List<String> line = new ArrayList<>(List.of(args));
    line.addAll(List.of("--config", node.file().toString()));
    return answer(line.toArray(String[]::new));
  }
}
