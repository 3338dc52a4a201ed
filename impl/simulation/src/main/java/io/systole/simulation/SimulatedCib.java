package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The configuration of the simulated cluster: a group, two single resources, and a fence device for
 * each power supply. A start that failed on every node is tried again, since no administrator is
 * there to clean up.
 *
 * <p>The rich configuration also has a promotable clone with notifications, a resource that
 * migrates, one that requires unfencing, and a management board per node as the second level. Nodes
 * with watchdogs have no fence devices.
 */
public final class SimulatedCib {

  static final String CLONE = "replica";
  static final String PRIMARY = World.promoted(CLONE);
  static final String NEEDS_STORAGE = "volume";
  static final String STORAGE_AGENT = "fence_storage";
  static final String STORAGE_SWITCH = "fence-storage";

  private static final ImmutableSortedSet<String> RUN_ONCE =
      ImmutableSortedSet.of("address", "server", "database", "store");

  /** This node has two power supplies. The others have one. */
  private static final NodeName TWO_SUPPLIES = new NodeName("n2");

  private static final ImmutableList<NodeName> REMOTE_NODES =
      ImmutableList.of(new NodeName("r1"), new NodeName("r2"));

  /** The group prefers one remote node, and the database the other. */
  private static final String PREFERENCES =
      """
      <rsc_location id="web-on-r1" rsc="web" node="r1" score="100"/>
      <rsc_location id="database-on-r2" rsc="database" node="r2" score="100"/>
      """;

  private static final String TOLERANCE =
      """
      <op_defaults>
      <meta_attributes id="monitors"><nvpair id="ignored" name="max-fail-ignore" value="1"/>
      </meta_attributes>
      <meta_attributes id="stops">
      <rule id="is-stop"><op_expression id="stop" name="stop"/></rule>
      <nvpair id="tries" name="max-fail-restart" value="1"/>
      </meta_attributes>
      </op_defaults>
      """;

  private SimulatedCib() {}

  static ImmutableList<NodeName> remoteNodes(Theme theme) {
    return theme == Theme.REMOTE_NODES ? REMOTE_NODES : ImmutableList.of();
  }

  static boolean isRemote(String node) {
    return Layout.GUESTS.contains(node)
        || Layout.REMOTES.contains(node)
        || node.equals(Layout.BUNDLE_NODE)
        || REMOTE_NODES.stream().anyMatch(remote -> remote.value().equals(node));
  }

  /** The devices that feed a node; it has power as long as one of them is on. */
  public static ImmutableList<String> devices(NodeName node) {
    String device = "fence-" + node;
    return node.equals(TWO_SUPPLIES)
        ? ImmutableList.of(device + "-a", device + "-b")
        : ImmutableList.of(device);
  }

  /** The device that switches all supplies of a node. */
  static String board(NodeName node) {
    return "board-" + node;
  }

  /** The resources that may run on one node at a time. */
  static ImmutableSortedSet<String> runOnce(Theme theme) {
    return theme.isRich()
        ? ImmutableSortedSet.<String>naturalOrder()
            .addAll(RUN_ONCE)
            .add(PRIMARY, NEEDS_STORAGE, "machine")
            .build()
        : RUN_ONCE;
  }

  static Cib of(List<NodeName> nodes, Theme theme, boolean tolerant) {
    boolean rich = theme.isRich();
    StringBuilder text = new StringBuilder(2000);
    text.append(
        """
        <cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0">
        <configuration>
        <crm_config><cluster_property_set id="cib-bootstrap-options">
        <nvpair id="option-deadtime" name="dc-deadtime" value="5s"/>
        <nvpair id="option-fencing" name="fencing-enabled" value="true"/>
        <nvpair id="option-fatal" name="start-failure-is-fatal" value="false"/>
        """);
    if (theme == Theme.EVIDENCE) {
      text.append("<nvpair id='option-evidence' name='recovery-on-evidence' value='true'/>");
    }
    if (theme == Theme.WATCHDOGS) {
      text.append("<nvpair id='option-watchdog' name='fencing-watchdog-timeout' value='30s'/>");
    }
    text.append("</cluster_property_set></crm_config><nodes>");
    text.append(nodes(nodes, rich));
    text.append("</nodes><resources><group id=\"web\">");
    text.append(primitive("address")).append(primitive("server")).append("</group>");
    text.append(primitive("database")).append(primitive("store"));
    StringBuilder levels = new StringBuilder(500);
    remoteNodes(theme).forEach(node -> text.append(connection(node)));
    for (NodeName node :
        theme == Theme.WATCHDOGS
            ? List.<NodeName>of()
            : Iterables.concat(nodes, remoteNodes(theme))) {
      devices(node).forEach(device -> text.append(device(device, node)));
      levels.append(level(node, 1, devices(node)));
      if (rich) {
        text.append(device(board(node), node));
        levels.append(level(node, 2, List.of(board(node))));
      }
    }
    text.append(rich ? richResources(nodes) : "").append("</resources><constraints>");
    text.append(theme == Theme.REMOTE_NODES ? PREFERENCES : "").append("</constraints>");
    text.append(tolerant ? TOLERANCE : "");
    if (theme != Theme.STORM) {
      // Resources stay in place when a node returns, and leave a node where they keep failing.
      String defaults =
          pairs(
              "meta",
              "defaults",
              "resource-stickiness",
              "5",
              "migration-threshold",
              "3",
              "failure-timeout",
              "2min");
      text.append("<rsc_defaults>").append(defaults).append("</rsc_defaults>");
    }
    text.append("<fencing-topology>");
    text.append(levels).append("</fencing-topology></configuration><status/></cib>");
    return parsed(text.toString());
  }

  /**
   * A replicated database, and a board per node.
   *
   * @param options names and values in turn
   */
  static Cib ofDatabase(List<NodeName> nodes, boolean withUnmanaged, String... options) {
    StringBuilder text =
        new StringBuilder(
            "<cib validate-with='pacemaker-4.0' epoch='1'><configuration><crm_config>");
    text.append(
        pairs("meta", "options", options).replace("meta_attributes", "cluster_property_set"));
    text.append("</crm_config><nodes>")
        .append(nodes(nodes, true))
        .append("</nodes><resources>")
        .append(replicas());
    nodes.forEach(node -> text.append(device(board(node), node)));
    text.append(withUnmanaged ? primitive("store", "is-managed", "false") : "");
    text.append("</resources><constraints/><rsc_defaults>");
    text.append(pairs("meta", "defaults", "resource-stickiness", "5", "failure-timeout", "1min"));
    return parsed(text + "</rsc_defaults></configuration></cib>");
  }

  private static String nodes(List<NodeName> nodes, boolean promotable) {
    StringBuilder text = new StringBuilder();
    for (NodeName node : nodes) {
      int id = nodes.indexOf(node) + 1;
      text.append("<node id='" + id + "' uname='" + node + "'>");
      text.append(promotable ? pairs("instance", "node-" + id, "master-" + CLONE, "5") : "")
          .append("</node>");
    }
    return text.toString();
  }

  private static Cib parsed(String text) {
    try {
      Element root = Xml.parse(text);
      return Cib.of(root);
    } catch (XmlException | CibException e) {
      throw new IllegalStateException("the simulated configuration is wrong", e);
    }
  }

  private static String replicas() {
    return "<clone id='replicas'>"
        + pairs("meta", "replicas", "promotable", "true", "notify", "true")
        + primitive(CLONE)
            .replace(
                "</operations>",
                "<op id='primary' name='monitor' role='Promoted' interval='9s'/></operations>")
        + "</clone>";
  }

  private static String richResources(List<NodeName> nodes) {
    String hosts = nodes.stream().map(NodeName::value).collect(Collectors.joining(" "));
    return replicas()
        + primitive("machine", "allow-migrate", "true")
        + primitive(NEEDS_STORAGE, "requires", "unfencing")
        + ("<primitive id='" + STORAGE_SWITCH + "' class='stonith' type='" + STORAGE_AGENT + "'>")
        + pairs("instance", STORAGE_SWITCH, "pcmk_host_list", hosts)
        + pairs("meta", STORAGE_SWITCH, "provides", "unfencing")
        + "</primitive>";
  }

  /** A set of meta or instance attributes, from names and values in turn. */
  private static String pairs(String kind, String owner, String... words) {
    StringBuilder set =
        new StringBuilder(
            String.format(Locale.ROOT, "<%1$s_attributes id='%2$s-%1$s'>", kind, owner));
    for (int i = 0; i < words.length; i += 2) {
      set.append(
          String.format(
              Locale.ROOT,
              "<nvpair id='%1$s-%2$s' name='%2$s' value='%3$s'/>",
              owner,
              words[i],
              words[i + 1]));
    }
    return set + "</" + kind + "_attributes>";
  }

  private static String primitive(String id, String option, String value) {
    return primitive(id).replace("<operations>", pairs("meta", id, option, value) + "<operations>");
  }

  private static String primitive(String id) {
    return """
    <primitive id="ID" class="ocf" provider="systole" type="Dummy"><operations>
    <op id="ID-monitor" name="monitor" interval="10s" timeout="20s"/>
    <op id="ID-start" name="start" interval="0" timeout="20s"/>
    <op id="ID-stop" name="stop" interval="0" timeout="20s"/>
    </operations></primitive>\
    """
        .replace("ID", id);
  }

  private static String connection(NodeName node) {
    return primitive(node.value())
        .replace("provider=\"systole\" type=\"Dummy\"", "provider='pacemaker' type='remote'");
  }

  private static String device(String id, NodeName node) {
    return """
    <primitive id="ID" class="stonith" type="fence_simulated">
    <instance_attributes id="ID-parameters">
    <nvpair id="ID-hosts" name="pcmk_host_list" value="NODE"/>
    </instance_attributes></primitive>\
    """
        .replace("ID", id)
        .replace("NODE", node.value());
  }

  private static String level(NodeName node, int index, List<String> devices) {
    return """
    <fencing-level id="level-NODE-INDEX" target="NODE" index="INDEX" devices="DEVICES"/>\
    """
        .replace("NODE", node.value())
        .replace("INDEX", Integer.toString(index))
        .replace("DEVICES", String.join(",", devices));
  }
}
