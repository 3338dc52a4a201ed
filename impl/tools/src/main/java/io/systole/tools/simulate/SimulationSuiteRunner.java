package io.systole.tools.simulate;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.scheduler.simulate.SchedulerTestSuite;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.xml.XmlException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Runs a folder of scheduler test cases in this process, and writes their results. */
final class SimulationSuiteRunner {

  private SimulationSuiteRunner() {}

  static ExitCode run(Path suite, Path out, Terminal terminal) throws AdminException {
    if (!Files.isRegularFile(suite.resolve("manifest.tsv"))) {
      throw new AdminException(
          Kind.NO_INPUT,
          "'" + suite + "' is no suite: it has no manifest.tsv",
          "Give the folder that holds manifest.tsv and xml/.");
    }
    long start = System.nanoTime();
    try {
      int cases = new SchedulerTestSuite(suite, System.currentTimeMillis() / 1000).run(out);
      double seconds = (System.nanoTime() - start) / 1e9;
      terminal.line(
          String.format(Locale.ROOT, "%d cases in %.1f s, results in %s", cases, seconds, out));
    } catch (IOException e) {
      throw new AdminException(
          Kind.NO_INPUT, "the suite cannot be run: " + e, "See that the files are there.");
    } catch (XmlException e) {
      throw new AdminException(
          Kind.DATA, "a case is not well-formed: " + e.getMessage(), "Mend the case.");
    }
    return ExitCode.OK;
  }
}
