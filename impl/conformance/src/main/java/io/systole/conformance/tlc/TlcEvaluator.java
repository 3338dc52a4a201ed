package io.systole.conformance.tlc;

import com.google.common.collect.ImmutableList;
import io.systole.conformance.tla.Tla;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Evaluates the operators of a TLA+ module. One JVM serves all calls until this is closed. */
public final class TlcEvaluator implements AutoCloseable {
  private final String module;
  private final Fork fork;

  private TlcEvaluator(String module, Fork fork) {
    this.module = module;
    this.fork = fork;
  }

  /**
   * Starts TLC on a module.
   *
   * @param model the name of TLC's {@code .cfg} file, without the extension
   * @param libraries further folders in which TLC looks for modules
   */
  public static TlcEvaluator open(
      Path folder, String module, String model, ImmutableList<Path> libraries) throws TlcException {
    Path absolute = folder.toAbsolutePath();
    List<String> arguments = List.of(absolute.toString(), module, model);
    try {
      return new TlcEvaluator(
          module,
          Fork.start(
              new Fork.Order(TlcWorker.class, absolute, libraries, arguments, /* brief= */ false)));
    } catch (IOException e) {
      throw new TlcException("could not open " + folder.resolve(module), e);
    }
  }

  /**
   * The value of an operator.
   *
   * @throws TlcException if there is no such operator, or its value is undefined
   */
  public Tla evaluate(String operator, Tla... arguments) throws TlcException {
    try {
      Writer questions = fork.process().outputWriter(StandardCharsets.UTF_8);
      questions.write(operator);
      for (Tla argument : arguments) {
        questions.write("\t" + argument);
      }
      questions.write("\n");
      questions.flush();
      String answer = fork.output().readLine();
      if (answer == null) {
        throw new TlcException("TLC failed on " + module + ":\n" + fork.errors());
      }
      if (!answer.startsWith("=")) {
        throw new TlcException(operator + " of " + module + ": " + answer);
      }
      return Tla.parse(answer.substring(1));
    } catch (IOException e) {
      throw new TlcException("could not ask " + module, e);
    }
  }

  @Override
  public void close() throws TlcException {
    try {
      fork.close();
    } catch (IOException e) {
      throw new TlcException("could not close " + module, e);
    }
  }
}
