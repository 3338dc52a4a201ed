package io.systole.tools.pacemaker;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.status.WaitForIdle;
import io.systole.cib.resources.NodeDefinition;
import io.systole.cib.resources.NodeKind;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code crmadmin}: queries the state of the controller. */
public final class CrmadminTool implements PacemakerCommand {

  private static final ImmutableSet<String> KINDS =
      ImmutableSet.of("all", "cluster", "guest", "remote");

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'", Locale.ROOT);

  @Override
  public String name() {
    return "crmadmin";
  }

  @Override
  public String summary() {
    return "Ask the controller who coordinates, and which nodes there are.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .flag("D", "dc_lookup", "Show the coordinator's name.")
        .value("S", "status", "NODE", "Show whether a node coordinates, and has work to do.")
        .optional(
            "N",
            "nodes",
            "",
            "Show all configured nodes, or those of some kinds, as in"
                + " --nodes=cluster,guest,remote.")
        .flag("P", "pacemakerd", "Show whether this node's supervisor runs or is stopping.")
        .valueAlias("i", "ipc-name", "NAME")
        .flag("B", "bash-export", "With --nodes: as commands that a shell reads.")
        .flag("q", "quiet", "Show the names alone.")
        .value(
            "t", "timeout", "SECONDS", "With --status: wait so long for another node (default 30).")
        .flag("V", "verbose", "Accepted, and without effect.")
        .addFormat()
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    TextOrXmlOutput answer = new TextOrXmlOutput(context, line);
    String asked = PacemakerOptions.theOne(line, "dc_lookup", "nodes", "status", "pacemakerd");
    if (asked.equals("pacemakerd")) {
      return supervisor(context.daemons(), line, answer);
    }
    if (asked.equals("status")) {
      return status(context.daemons(), line, answer);
    }
    if (asked.equals("nodes")) {
      return nodes(context, line, answer);
    }
    String dc = context.daemons().controllerState().attribute("dc", "");
    if (dc.isEmpty()) {
      throw new AdminException(
          Kind.ERROR, "there is no coordinator at present", "Try again in a moment.");
    }
    answer.add(
        line.hasOption("quiet") ? dc : "Designated Controller is: " + dc,
        Element.of("dc", "node_name", dc));
    return answer.end(ExitCode.OK);
  }

  private static ExitCode supervisor(
      ClusterClient cluster, CommandLine line, TextOrXmlOutput answer) throws AdminException {
    Element supervisor = cluster.supervisorState();
    boolean started =
        supervisor.children().stream()
            .allMatch(role -> role.attribute("phase", "running").equals("running"));
    String state =
        supervisor.attribute("phase", "").equals("up")
            ? (started ? "running" : "starting_daemons")
            : "shutting_down";
    String now = LocalDateTime.now(ZoneOffset.UTC).format(TIME);
    answer.add(
        line.hasOption("quiet")
            ? state
            : lenientFormat("Status of pacemakerd: '%s' (last updated %s)", state, now),
        Element.of("pacemakerd", "sys_from", "pacemakerd", "state", state, "last_updated", now));
    return answer.end(ExitCode.OK);
  }

  private static ExitCode status(ClusterClient cluster, CommandLine line, TextOrXmlOutput answer)
      throws AdminException {
    String node = CibFragments.spelling(cluster.query(""), line.getOptionValue("status"));
    Element controller = cluster.controllerState();
    if (!controller.attribute("node", "").equals(node)) {
      // DRBD (disk replication) runs this command to test whether its peer is alive. The peer may
      // have failed a moment ago, so wait until the engine confirms that its view is current.
      controller =
          cluster.confirmedControllerState(
              PacemakerOptions.time(line, "timeout").filter(Duration::isPositive).orElse(TIMEOUT));
    }
    boolean runs =
        controller.children("node").stream()
            .anyMatch(known ->
                known.attribute("name", "").equals(node)
                    && known.attribute("member", "").equals("true"));
    if (!runs) {
      throw new AdminException(
          Kind.UNAVAILABLE, "no controller runs on '" + node + "'", "See: crm_mon -1");
    }
    String state = state(cluster, node, controller.attribute("dc", ""));
    answer.add(
        line.hasOption("quiet") ? state : "Controller on " + node + " in state " + state + ": ok",
        Element.of("crmd", "node_name", node, "state", state, "result", "ok"));
    return answer.end(ExitCode.OK);
  }

  /** The Pacemaker controller state, such as {@code S_IDLE}, that describes the node best. */
  private static String state(ClusterClient cluster, String node, String dc) throws AdminException {
    if (!dc.equals(node)) {
      return dc.isEmpty() ? "S_ELECTION" : "S_NOT_DC";
    }
    return WaitForIdle.isIdle(cluster, cluster.query("")) ? "S_IDLE" : "S_TRANSITION_ENGINE";
  }

  private static ExitCode nodes(Context context, CommandLine line, TextOrXmlOutput answer)
      throws AdminException {
    List<String> kinds = Splitter.on(',').splitToList(line.getOptionValue("nodes", "all"));
    for (String kind : kinds) {
      if (!KINDS.contains(kind)) {
        throw AdminException.usage(
            "there are no nodes of the kind '" + kind + "'",
            "There are: " + String.join(", ", KINDS) + ".");
      }
    }
    Element cib = context.cib().query("");
    List<NodeDefinition> nodes =
        NodeDefinition.all(cib.child("configuration").orElse(Element.of("configuration"))).stream()
            .filter(node -> node.bundle().isEmpty())
            .filter(node -> kinds.contains("all") || kinds.contains(word(node.kind())))
            .sorted(Comparator.comparing(node -> word(node.kind())))
            .toList();
    Element.Builder all = Element.builder("nodes");
    for (NodeDefinition node : nodes) {
      String kind = word(node.kind());
      all.child(Element.of("node", "type", kind, "name", node.name(), "id", node.id()));
      if (!answer.isXml()) {
        answer.add(text(line, node), Element.of("node"));
      }
    }
    if (answer.isXml()) {
      answer.add("", all.build());
    }
    return answer.end(ExitCode.OK);
  }

  private static String text(CommandLine line, NodeDefinition node) {
    if (line.hasOption("bash-export")) {
      return lenientFormat("export %s=%s", node.name(), node.id());
    }
    return line.hasOption("quiet")
        ? node.name()
        : lenientFormat("%s node: %s (%s)", word(node.kind()), node.name(), node.id());
  }

  private static String word(NodeKind kind) {
    return switch (kind) {
      case MEMBER -> "cluster";
      case GUEST -> "guest";
      case REMOTE -> "remote";
    };
  }
}
