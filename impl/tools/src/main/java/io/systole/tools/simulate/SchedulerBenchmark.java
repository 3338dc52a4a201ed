package io.systole.tools.simulate;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.cib.SavedCib;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Origin;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.command.Terminal;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;

/** Measures the planning time of each CIB in a folder. */
final class SchedulerBenchmark {

  private static final int MAX_REPETITIONS = 100_000;

  private SchedulerBenchmark() {}

  static ExitCode run(CommandLine line, Terminal terminal, long clock) throws AdminException {
    int repetitions = repetitions(line.getOptionValue("repeat", "1"));
    boolean xml = OutputFormat.isXml(line);
    Element.Builder timings = Element.builder("timings");
    if (!xml) {
      terminal.line("Timings:");
    }
    for (Path file : files(line.getOptionValue("profile"))) {
      Element cib = SavedCib.read(file.toString());
      long start = System.nanoTime();
      for (int i = 0; i < repetitions; i++) {
        Plan.of(InMemoryCibUpgrade.of(cib), clock, Origin.SAVED);
      }
      String seconds = String.format(Locale.ROOT, "%.2f", (System.nanoTime() - start) / 1e9);
      if (!xml) {
        terminal.line("  * Testing " + file + " ... " + seconds + " secs");
      }
      timings.child(Element.of("timing", "file", file.toString(), "duration", seconds));
    }
    if (xml) {
      terminal.document(Xml.writeBare(timings.build()));
    }
    return ExitCode.OK;
  }

  private static int repetitions(String text) throws AdminException {
    try {
      int number = Integer.parseInt(text);
      if (number > 0 && number <= MAX_REPETITIONS) {
        return number;
      }
    } catch (NumberFormatException e) {
      throw badRepetitions(text);
    }
    throw badRepetitions(text);
  }

  private static AdminException badRepetitions(String text) {
    return AdminException.usage(
        "--repeat '" + text + "' is no number of repetitions",
        "Give a whole number from 1 to " + MAX_REPETITIONS + ".");
  }

  private static List<Path> files(String folder) throws AdminException {
    try (Stream<Path> all = Files.list(Path.of(folder))) {
      return all.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
    } catch (IOException e) {
      throw new AdminException(
          Kind.NO_INPUT, "the folder '" + folder + "' cannot be read: " + e, "Name another.");
    }
  }
}
