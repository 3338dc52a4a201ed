package io.systole.tools.pacemaker.resource;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.admin.AdminException;
import io.systole.admin.actions.ReportedFailure;
import io.systole.admin.actions.Restart;
import io.systole.admin.change.Changes;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.status.WaitForIdle;
import io.systole.scheduler.state.Node;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.pacemaker.OptionMetadataWriter;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** {@code crm_resource}: queries and changes single resources, and describes agents. */
public final class ResourceTool implements PacemakerCommand {

  private static final Duration LONGEST_WAIT = Duration.ofHours(1);

  @Override
  public String name() {
    return "crm_resource";
  }

  @Override
  public String summary() {
    return "Show, change, move, clean up and restart resources, and describe their agents.";
  }

  @Override
  public void check(CommandLine line) throws AdminException {
    OptionMetadataWriter _ = AgentQueries.options(line.getOptionValue("list-options", "primitive"));
  }

  @Override
  public Options options() {
    return commands()
        .addOptions(AgentQueries.commands())
        .addOptions(DirectAgentRun.commands())
        .addOptions(details());
  }

  private static Options commands() {
    return new PacemakerOptions()
        .flag("L", "list", "Show all resources with their state (default).")
        .flag("l", "list-raw", "Show the ids of all primitives.")
        .flag("O", "list-operations", "Show the operations since the last stop.")
        .flag("o", "list-all-operations", "Show all operations of the history.")
        .flag("q", "query-xml", "Show the resource's configuration, with that of its template.")
        .flag("w", "query-xml-raw", "Show the resource's configuration as it is written.")
        .flag("W", "locate", "Show where the resource runs.")
        .flag("a", "constraints", "Show the resource's locations and colocations.")
        .flag("A", "stack", "The same, also of the resources that it is colocated with.")
        .flag("Y", "why", "Show which settings keep resources stopped. See also: systole why.")
        .flag("", "digests", "Show the digests of the parameters on a node. NAME=VALUE overrides.")
        .value("g", "get-parameter", "NAME", "Print a parameter.")
        .value("p", "set-parameter", "NAME", "Set a parameter to --parameter-value.")
        .value("d", "delete-parameter", "NAME", "Remove a parameter.")
        .flag("D", "delete", "Remove the resource from the configuration.")
        .flag("M", "move", "Make the resource prefer a node; without one, ban it where it runs.")
        .flag("B", "ban", "Keep the resource away from a node, by default where it runs.")
        .flag("U", "clear", "Remove what --move and --ban have left.")
        .flag("C", "cleanup", "Forget failures, and probe what had failed.")
        .flag("R", "refresh", "Forget failures and history, and probe.")
        .flagAlias("P", "reprobe", "--refresh")
        .flag("F", "fail", "Report the resource as failed on --node, so that it is recovered.")
        .flag("", "restart", "Stop the resource and what depends on it, and start them again.")
        .flag("", "wait", "Wait until the cluster has nothing left to do.")
        .get();
  }

  private static Options details() {
    return new PacemakerOptions()
        .value("r", "resource", "ID", "The resource that is meant.")
        .value("N", "node", "NODE", "The node that is meant.")
        .valueAlias("H", "host-uname", "NODE", "--node")
        .value("v", "parameter-value", "VALUE", "The value for --set-parameter.")
        .flag("m", "meta", "The parameter is a meta-attribute.")
        .flag("z", "utilization", "The parameter is one of utilization.")
        .flag("", "element", "The parameter is an attribute of the resource's element.")
        .value("s", "set-name", "ID", "The parameter is in the set of that id.")
        .value("i", "nvpair", "ID", "The parameter is the pair of that id.")
        .flag("", "recursive", "Set a meta-attribute also for what is colocated with the resource.")
        .value("u", "lifetime", "DURATION", "How long a move or ban holds, as in PT1H.")
        .flag("e", "expired", "With --clear: only constraints whose lifetime is over.")
        .flag("", "promoted", "Move or ban only the promoted role.")
        .flag("", "master", "The same as --promoted.")
        .value("n", "operation", "NAME", "With --cleanup: only failures of this operation.")
        .value("I", "interval", "TIME", "With --operation: its interval (default: 0).")
        .value("", "class", "CLASS", "The class of an agent that is run without a resource.")
        .value("", "provider", "PROVIDER", "Its provider.")
        .value("", "agent", "TYPE", "Its type.")
        .value("", "option", "NAME=VALUE", "One of its parameters.")
        .value("t", "timeout", "SECONDS", "How long to wait. With --delete, -t is --resource-type.")
        .value("T", "time-limit", "SECONDS", "The same as --timeout.")
        .value("", "resource-type", "ELEMENT", "With --delete: primitive, group, clone or bundle.")
        .value("x", "xml-file", "FILE", "Work on the CIB in this file.")
        .flag("", "all", "With --list-options: also those that are deprecated.")
        .flag("f", "force", "Mean this very resource, not its parent or child. Skip safety checks.")
        .flag("Q", "quiet", "Print less.")
        .flag(
            "V",
            "verbose",
            "Print the reason of a failure, as on a terminal."
                + " An agent also logs more; with -VV it traces itself.")
        .addFormat()
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    String what = asked(line);
    boolean runsAgent = DirectAgentRun.commands().hasLongOption(what);
    check(line, runsAgent, runsAgent || what.equals("digests"));
    TextOrXmlOutput answer = new TextOrXmlOutput(context, line);
    if (runsAgent) {
      return DirectAgentRun.run(context, line, what, answer);
    }
    if (AgentQueries.commands().hasLongOption(what)) {
      new AgentQueries(context, answer).run(what, line);
    } else if (what.equals("wait")) {
      if (!CrmResourceInvocation.isOfFile(context, line)) {
        WaitForIdle.await(context.cluster(), timeout(line).orElse(LONGEST_WAIT));
      }
    } else {
      run(what, CrmResourceInvocation.read(context, line, answer));
    }
    return answer.end(ExitCode.OK);
  }

  private static void run(String what, CrmResourceInvocation request) throws AdminException {
    ResourceQueries queries = new ResourceQueries(request);
    switch (what) {
      case "list" -> queries.list();
      case "list-raw" -> queries.listIds();
      case "list-operations", "list-all-operations" ->
          queries.operations(what.equals("list-all-operations"));
      case "query-xml", "query-xml-raw" -> queries.configuration(what.equals("query-xml-raw"));
      case "locate" -> queries.locate();
      case "why" -> new StopReasons(request).show();
      case "digests" -> ParameterDigests.show(request);
      case "constraints", "stack" -> new ConstraintTree(request, what.equals("stack")).show();
      case "get-parameter" -> new ResourceParameterEditor(request, what).get();
      case "set-parameter" -> new ResourceParameterEditor(request, what).set();
      case "delete-parameter" -> new ResourceParameterEditor(request, what).delete();
      case "delete" -> delete(request);
      case "fail" -> fail(request);
      case "move" -> new ResourceMoves(request).move();
      case "ban" -> new ResourceMoves(request).ban();
      case "clear" -> new ResourceMoves(request).clear();
      case "cleanup", "refresh" ->
          ResourceCleanup.of(request).clean(request.node(), what.equals("refresh"));
      case "restart" -> restart(request);
      default -> throw new IllegalStateException("nothing carries out --" + what);
    }
  }

  private static void fail(CrmResourceInvocation request) throws AdminException {
    List<Node> places =
        request.has("node") ? request.node().stream().toList() : request.places(false);
    if (!request.resource().isPrimitive() || places.size() != 1) {
      throw AdminException.usage(
          "--fail needs a primitive and one node", "Name them with --resource and --node.");
    }
    ReportedFailure.record(
        request.access(), request.cluster(), request.resource(), places.getFirst());
  }

  private static void restart(CrmResourceInvocation request) throws AdminException {
    String id = request.wholeResource().configId();
    Duration limit = timeout(request.line()).orElse(LONGEST_WAIT);
    String _ =
        Changes.apply(
                request.context(),
                new Restart(id, request.node().map(Node::name), limit, request.answer()::note),
                Instant.now(),
                _ -> {})
            .result();
  }

  static Optional<Duration> timeout(CommandLine line) throws AdminException {
    return PacemakerOptions.time(line, line.hasOption("timeout") ? "timeout" : "time-limit")
        .filter(Duration::isPositive);
  }

  private static String asked(CommandLine line) throws AdminException {
    Options details = details();
    String[] given =
        Arrays.stream(line.getOptions())
            .map(Option::getLongOpt)
            .filter(name -> !details.hasLongOption(name) && !Context.OPTIONS.hasLongOption(name))
            .distinct()
            .toArray(String[]::new);
    return given.length == 0 ? "list" : PacemakerOptions.theOne(line, given);
  }

  private static void check(CommandLine line, boolean runsAgent, boolean takesWords)
      throws AdminException {
    List<String> words = line.getArgList();
    if (!takesWords && !words.isEmpty()) {
      StringBuilder text = new StringBuilder("non-option ARGV-elements:");
      for (int i = 0; i < words.size(); i++) {
        text.append(lenientFormat("\n[%s of %s] %s", i + 1, words.size(), words.get(i)));
      }
      throw AdminException.usage(text.toString(), "");
    }
    boolean namesAgent = Stream.of("class", "agent", "provider").anyMatch(line::hasOption);
    if (namesAgent && (line.hasOption("resource") || !runsAgent)) {
      throw AdminException.usage(
          "--class, --agent, and --provider "
              + (line.hasOption("resource")
                  ? "cannot be used with -r/--resource"
                  : "can only be used with --validate and --force-*"),
          "");
    }
  }

  private static void delete(CrmResourceInvocation request) throws AdminException {
    String id = PacemakerOptions.needed(request.line(), "resource");
    String type =
        request.line().getOptionValue("resource-type", request.line().getOptionValue("timeout"));
    Optional<Element> found = CibFragments.resource(request.cluster().cib(), id);
    if (found.isEmpty()) {
      return;
    }
    if (type == null || !found.get().is(type)) {
      throw AdminException.usage(
          "'" + id + "' is a " + found.get().name(), "Confirm that by --resource-type.");
    }
    request
        .access()
        .edit(Element.of("delete", "section", "resources").plus(Element.of(type, "id", id)));
  }
}
