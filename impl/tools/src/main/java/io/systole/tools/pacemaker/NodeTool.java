package io.systole.tools.pacemaker;

import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.admin.nodes.NodeRemoval;
import io.systole.kernel.NodeName;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.Terminal;
import io.systole.xml.Element;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code crm_node}: this node and the cluster's membership. */
final class NodeTool implements PacemakerCommand {

  @Override
  public String name() {
    return "crm_node";
  }

  @Override
  public String summary() {
    return "Show this node's name, the nodes that are there, and the quorum.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .flag("n", "name", "Show this node's name.")
        .flag("l", "list", "Show all nodes with their ids and whether they are members.")
        .flag("p", "partition", "Show the nodes that this one can reach.")
        .flag("q", "quorum", "Show 1 if the nodes here are quorate, otherwise 0.")
        .flag("i", "cluster-id", "Show this node's id.")
        .value("N", "name-for-id", "ID", "Show the name of the node with this id.")
        .value("R", "remove", "NODE", "Remove a node that has stopped or was fenced from the CIB.")
        .flag("f", "force", "Confirm --remove.")
        .flagAlias("Q", "quiet")
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    // Agents ask for the partition by "-l -p".
    String asked =
        line.hasOption("list") && line.hasOption("partition")
            ? "partition"
            : PacemakerOptions.theOne(
                line, "name", "list", "partition", "quorum", "cluster-id", "name-for-id", "remove");
    Terminal out = context.terminal();
    String self = context.configuration().node().value();
    switch (asked) {
      case "name" -> out.line(self);
      case "cluster-id" -> out.line(node(context, "uname", self).id());
      case "name-for-id" ->
          out.line(node(context, "id", line.getOptionValue(asked)).attribute("uname", ""));
      case "remove" -> remove(context, line);
      case "quorum" ->
          out.line(
              context.daemons().controllerState().attribute("quorate", "").equals("true")
                  ? "1"
                  : "0");
      case "partition" ->
          out.line(
              context.daemons().controllerState().children("node").stream()
                  .map(node -> node.attribute("name", "?"))
                  .collect(Collectors.joining(" ")));
      default -> list(context, context.daemons().controllerState());
    }
    return ExitCode.OK;
  }

  private static Element node(Context context, String attribute, String value)
      throws AdminException {
    List<Element> nodes = context.daemons().query("nodes").children("node");
    return nodes.stream()
        .filter(node -> NodeName.same(node.attribute(attribute, ""), value))
        .findFirst()
        .orElseThrow(() ->
            AdminException.noSuch(
                "node", value, nodes.stream().map(node -> node.attribute(attribute, "")).toList()));
  }

  /** A node that may still hold resources stays: the cluster could not fence it otherwise. */
  private static void remove(Context context, CommandLine line) throws AdminException {
    if (!line.hasOption("force")) {
      throw AdminException.usage("--remove also deletes the node's attributes", "Add --force.");
    }
    String given = line.getOptionValue("remove");
    CibAccess access = context.cib();
    List<Element> entries =
        access
            .query("")
            .descendants()
            .filter(entry -> entry.is("node") || entry.is("node_state"))
            .filter(entry ->
                entry.id().equals(given) || NodeName.same(entry.attribute("uname", ""), given))
            .toList();
    NodeRemoval.checkDown(entries, given);
    if (!entries.isEmpty()) {
      access.edit(
          entries.stream()
              .map(entry ->
                  Element.of("delete", "section", entry.is("node") ? "nodes" : "status")
                      .plus(Element.of(entry.name(), "id", entry.id())))
              .toArray(Element[]::new));
    }
  }

  private static void list(Context context, Element state) throws AdminException {
    for (Element node : context.daemons().query("nodes").children("node")) {
      String name = node.attribute("uname", node.id());
      boolean member =
          state.children("node").stream().anyMatch(n -> n.attribute("name", "").equals(name));
      context.terminal().line(node.id() + " " + name + (member ? " member" : " lost"));
    }
  }
}
