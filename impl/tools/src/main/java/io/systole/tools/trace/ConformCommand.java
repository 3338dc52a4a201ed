package io.systole.tools.trace;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.conformance.Protocol;
import io.systole.conformance.SpecCheck;
import io.systole.conformance.Specifications;
import io.systole.conformance.SuiteRunner;
import io.systole.conformance.tlc.TlcException;
import io.systole.kernel.trace.TraceProblem;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import java.io.IOException;
import java.util.List;
import org.apache.commons.cli.CommandLine;

/** {@code systole trace conform}: tests whether another program follows a protocol. */
public final class ConformCommand implements Command {

  @Override
  public Usage usage() {
    return new Usage(
            "trace conform",
            "PROTOCOL PROGRAM [ARGUMENT...]",
            "Test another implementation of a protocol")
        .description(
            "Starts the program, writes one event per line to it, and checks each step that it"
                + " answers with against the TLA+ specification. PROTOCOL is "
                + ProtocolNames.ALL
                + ". Put -- before a program that has options. The status is 0 if all steps are"
                + " right, and 65 otherwise.")
        .example("election python3 election.py", "tests an election in Python");
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    List<String> words = line.getArgList();
    if (words.size() < 2) {
      throw AdminException.usage("PROTOCOL or PROGRAM is missing", "Name both.");
    }
    Protocol protocol = ProtocolNames.inSuite(words.getFirst());
    SpecCheck.Report report;
    try (Specifications specifications = Specifications.open()) {
      report = SuiteRunner.run(specifications, protocol, words.subList(1, words.size()));
    } catch (TlcException e) {
      throw ProtocolNames.unchecked(e);
    } catch (IOException e) {
      throw new AdminException(
          Kind.DATA,
          words.get(1) + ": " + e.getMessage(),
          "The program has to answer each line with one line of JSON, and flush it.");
    }
    Terminal terminal = context.terminal();
    for (TraceProblem problem : report.problems()) {
      terminal.line("event " + (problem.line() - 1) + ": " + problem.detail());
    }
    boolean good = report.problems().isEmpty();
    terminal.line(
        protocol.word()
            + ": "
            + (good ? terminal.good("OK") : terminal.bad("FAILED"))
            + ", "
            + report.checked()
            + " steps checked");
    return good ? ExitCode.OK : ExitCode.DATA;
  }
}
