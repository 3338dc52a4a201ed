package io.systole.tools.simulate;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.cib.rules.Dates;
import io.systole.scheduler.display.Section;
import io.systole.scheduler.simulate.InjectedChanges;
import io.systole.scheduler.simulate.InjectedOperation;
import io.systole.scheduler.simulate.NodeStateXmlValues;
import io.systole.scheduler.simulate.SimulatedChangeDescription;
import io.systole.scheduler.simulate.SimulationException;
import io.systole.scheduler.simulate.SimulationRequest;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.OutputFormat;
import java.util.OptionalLong;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** Defines the options of {@code crm_simulate}, and turns them into a simulation request. */
final class SimulateOptions {

  private final Options options = new Options();

  private SimulateOptions() {}

  static Options all() {
    SimulateOptions all = new SimulateOptions();
    all.operations();
    all.events();
    all.files();
    return all.options;
  }

  private void flag(String letter, String name, String description) {
    options.addOption(Option.builder(letter).longOpt(name).desc(description).get());
  }

  private void value(String letter, String name, String argument, String description) {
    Option.Builder option = letter.isEmpty() ? Option.builder() : Option.builder(letter);
    options.addOption(option.longOpt(name).hasArg().argName(argument).desc(description).get());
  }

  private void operations() {
    flag("R", "run", "Show what the cluster would do.");
    flag("S", "simulate", "Like --run, and show the status after it was done.");
    flag("X", "in-place", "Like --simulate, and store the result in the input file.");
    flag("s", "show-scores", "Show the scores that decide where resources go.");
    flag("U", "show-utilization", "Show what nodes have room for and resources take up.");
    flag("A", "show-attrs", "Show the attributes of the nodes.");
    flag("c", "show-failcounts", "Show fail counts and failed actions.");
    flag("j", "pending", "Accepted, and without effect: pending operations are always shown.");
    flag("Q", "quiet", "Show only what was asked for by name.");
    flag("V", "verbose", "Accepted, and without effect.");
    value("P", "profile", "DIR", "Time the planning of each XML file in a folder.");
    value("N", "repeat", "N", "With --profile, repeat each N times.");
    value("", "output-as", "FORMAT", "text (default) or xml.");
    options.addOption(CommandOptions.flag("text-fancy", "Accepted, and without effect."));
    value("", "output-to", "FILE", "Write to a file instead of standard output.");
  }

  private void events() {
    value("u", "node-up", "NODE", "Bring a node online.");
    value("d", "node-down", "NODE", "Take a node offline.");
    value("f", "node-fail", "NODE", "Lose a node.");
    value("i", "op-inject", "OPSPEC", "Have an operation ended so: RSC_TASK_INTERVAL@NODE=RC.");
    value("F", "op-fail", "OPSPEC", "Have an operation fail when it is simulated.");
    value("t", "set-datetime", "TIME", "Take it to be another time (ISO 8601).");
    value("q", "quorum", "BOOL", "Say that there is quorum, or that there is none.");
    value("w", "watchdog", "BOOL", "Say that the nodes have a watchdog, or none.");
    value("g", "ticket-grant", "TICKET", "Grant a ticket.");
    value("r", "ticket-revoke", "TICKET", "Revoke a ticket.");
    value("b", "ticket-standby", "TICKET", "Put a ticket into standby.");
    value("e", "ticket-activate", "TICKET", "Take a ticket out of standby.");
  }

  private void files() {
    flag("L", "live-check", "Take the CIB of the running cluster.");
    value("x", "xml-file", "FILE", "Take a CIB from a file.");
    flag("p", "xml-pipe", "Take a CIB from standard input.");
    value("I", "save-input", "FILE", "Save the CIB that is scheduled, changes included.");
    value("O", "save-output", "FILE", "Save the CIB that results.");
    value("G", "save-graph", "FILE", "Save the transition graph as XML.");
    value("D", "save-dotfile", "FILE", "Save the transition graph for Graphviz.");
    flag("a", "all-actions", "Draw actions as well that nothing asks for.");
  }

  /**
   * Builds the request from the options.
   *
   * @param words the command line as it was given
   */
  static SimulationRequest request(CommandLine line, String words, long clock)
      throws AdminException {
    boolean execute = line.hasOption("simulate") || line.hasOption("in-place");
    boolean figures = line.hasOption("show-scores") || line.hasOption("show-utilization");
    boolean files = line.hasOption("save-graph") || line.hasOption("save-dotfile");
    String date = line.getOptionValue("set-datetime", "");
    return new SimulationRequest(
        line.hasOption("run") || figures || files || execute,
        execute,
        line.hasOption("quiet"),
        line.hasOption("show-scores"),
        line.hasOption("show-utilization"),
        extras(line),
        OutputFormat.isXml(line) ? words : "",
        date.isEmpty() ? OptionalLong.empty() : OptionalLong.of(time(date)),
        date,
        CibSource.origin(line),
        clock,
        injections(line),
        failures(line));
  }

  private static ImmutableSet<Section> extras(CommandLine line) {
    ImmutableSet.Builder<Section> extras = ImmutableSet.builder();
    if (line.hasOption("show-attrs")) {
      extras.add(Section.ATTRIBUTES);
    }
    if (line.hasOption("show-failcounts")) {
      extras.add(Section.FAIL_COUNTS, Section.FAILURES);
    }
    return extras.build();
  }

  static void checkFormat(CommandLine line) throws AdminException {
    String format = line.getOptionValue("output-as", "text");
    if (!format.equals("text") && !format.equals("xml")) {
      throw AdminException.usage("--output-as '" + format + "' is no format", "Give text or xml.");
    }
  }

  private static long time(String date) throws AdminException {
    OptionalLong time = Dates.parse(date);
    if (time.isEmpty()) {
      throw AdminException.usage(
          "--set-datetime '" + date + "' is no time", "Give one as in 2026-11-26T04:00:00Z.");
    }
    return time.getAsLong();
  }

  private static ImmutableList<String> values(CommandLine line, String option) {
    String[] values = line.getOptionValues(option);
    return values == null ? ImmutableList.of() : ImmutableList.copyOf(values);
  }

  private static InjectedChanges injections(CommandLine line) {
    ImmutableList.Builder<InjectedChanges.NodeChange> nodes = ImmutableList.builder();
    values(line, "node-up").forEach(n -> nodes.add(change(NodeStateXmlValues.UP, n)));
    values(line, "node-down").forEach(n -> nodes.add(change(NodeStateXmlValues.DOWN, n)));
    values(line, "node-fail").forEach(n -> nodes.add(change(NodeStateXmlValues.LOST, n)));
    ImmutableList.Builder<SimulatedChangeDescription.OfTicket> tickets = ImmutableList.builder();
    addTickets(line, "ticket-grant", SimulatedChangeDescription.TicketChange.GRANT, tickets);
    addTickets(line, "ticket-revoke", SimulatedChangeDescription.TicketChange.REVOKE, tickets);
    addTickets(line, "ticket-standby", SimulatedChangeDescription.TicketChange.STANDBY, tickets);
    addTickets(line, "ticket-activate", SimulatedChangeDescription.TicketChange.ACTIVATE, tickets);
    return new InjectedChanges(
        line.getOptionValue("quorum", ""),
        line.getOptionValue("watchdog", ""),
        nodes.build(),
        tickets.build(),
        values(line, "op-inject"));
  }

  private static InjectedChanges.NodeChange change(NodeStateXmlValues presence, String node) {
    return new InjectedChanges.NodeChange(presence, node);
  }

  private static void addTickets(
      CommandLine line,
      String option,
      SimulatedChangeDescription.TicketChange change,
      ImmutableList.Builder<SimulatedChangeDescription.OfTicket> into) {
    values(line, option).forEach(t -> into.add(new SimulatedChangeDescription.OfTicket(change, t)));
  }

  private static ImmutableList<InjectedOperation> failures(CommandLine line) throws AdminException {
    ImmutableList.Builder<InjectedOperation> failures = ImmutableList.builder();
    for (String text : values(line, "op-fail")) {
      try {
        failures.add(InjectedOperation.parse(text));
      } catch (SimulationException e) {
        throw AdminException.usage("--op-fail " + e.getMessage(), e.remedy());
      }
    }
    return failures.build();
  }
}
