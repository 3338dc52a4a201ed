package io.systole.tools.pacemaker;

import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.cib.NodeState;
import io.systole.kernel.NodeName;
import io.systole.setup.nodes.CibReferencesToNode;
import io.systole.setup.nodes.NodeRemoval;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code crm_node}: shows the local node and the cluster's membership. */
public final class NodeTool implements PacemakerCommand {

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
        .addFormat()
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    // Agents pass -l and -p together. Treat that combination as -p.
    String asked =
        line.hasOption("list") && line.hasOption("partition")
            ? "partition"
            : PacemakerOptions.theOne(
                line, "name", "list", "partition", "quorum", "cluster-id", "name-for-id", "remove");
    TextOrXmlOutput answer = new TextOrXmlOutput(context, line);
    String self = context.configuration().node().value();
    switch (asked) {
      case "name" -> addName(answer, self);
      case "cluster-id" -> {
        String id = node(context, "uname", self).id();
        answer.add(id, Element.of("node-info", "nodeid", id));
      }
      case "name-for-id" ->
          addName(answer, node(context, "id", line.getOptionValue(asked)).attribute("uname", ""));
      case "remove" -> remove(context, line);
      case "quorum" -> {
        boolean quorate =
            context.daemons().controllerState().attribute("quorate", "").equals("true");
        answer.add(
            quorate ? "1" : "0", Element.of("cluster-info", "quorum", Boolean.toString(quorate)));
      }
      case "partition" -> partition(context, answer);
      default -> {
        List<Element> nodes = nodes(context);
        for (Element node : nodes) {
          answer.note(
              node.id() + " " + node.attribute("name", "") + " " + node.attribute("state", ""));
        }
        answer.add(Element.builder("nodes").children(nodes).build());
      }
    }
    return answer.end(ExitCode.OK);
  }

  /** Adds a node's name to the answer. As in Pacemaker, the XML has the node id 0. */
  private static void addName(TextOrXmlOutput answer, String name) {
    answer.add(name, Element.of("node-info", "nodeid", "0", "uname", name));
  }

  /**
   * Lists the reachable nodes. The text output avoids reading the CIB, because agents request this
   * list right after the loss of a node.
   */
  private static void partition(Context context, TextOrXmlOutput answer) throws AdminException {
    if (answer.isXml()) {
      List<Element> members =
          nodes(context).stream()
              .filter(node -> node.attribute("state", "").equals("member"))
              .toList();
      answer.add(Element.builder("nodes").children(members).build());
    } else {
      answer.note(String.join(" ", members(context)));
    }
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

  /**
   * Removes a node from the CIB. Refuses if the node may still run resources, because a removed
   * node cannot be fenced.
   */
  private static void remove(Context context, CommandLine line) throws AdminException {
    if (!line.hasOption("force")) {
      throw AdminException.usage("--remove also deletes the node's attributes", "Add --force.");
    }
    String given = line.getOptionValue("remove");
    CibAccess access = context.cib();
    Element cib = access.query("");
    List<Element> entries =
        cib.descendants()
            .filter(entry -> entry.is("node") || entry.is(NodeState.TAG))
            .filter(entry ->
                entry.id().equals(given) || NodeName.same(entry.attribute("uname", ""), given))
            .toList();
    NodeRemoval.checkDown(entries, given);
    if (!entries.isEmpty()) {
      access.edit(
          Stream.concat(
                  entries.stream(),
                  CibReferencesToNode.records(cib, entries.getFirst().attribute("uname", given)))
              .map(entry ->
                  Element.of("delete", "section", entry.is("node") ? "nodes" : "status")
                      .plus(Element.of(entry.name(), "id", entry.id())))
              .toArray(Element[]::new));
    }
  }

  private static List<String> members(Context context) throws AdminException {
    return context.daemons().controllerState().children("node").stream()
        .map(node -> node.attribute("name", "?"))
        .toList();
  }

  private static List<Element> nodes(Context context) throws AdminException {
    List<String> members = members(context);
    List<Element> nodes = new ArrayList<>();
    for (Element node : context.daemons().query("nodes").children("node")) {
      String name = node.attribute("uname", node.id());
      String state = members.contains(name) ? "member" : "lost";
      nodes.add(Element.of("node", "id", node.id(), "name", name, "state", state));
    }
    return nodes;
  }
}
