package io.systole.scheduler.display;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.options.CibOption;
import io.systole.cib.options.ClusterOption;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Options;
import io.systole.xml.Element;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Shows the DC, the age of the status, and the numbers of nodes and resources. */
final class SummarySection {

  private final FilteredClusterState view;
  private final ClusterState cluster;
  private final ImmutableSet<Section> sections;
  private final StatusDisplayInputs source;

  SummarySection(
      FilteredClusterState view, ImmutableSet<Section> sections, StatusDisplayInputs source) {
    this.view = view;
    this.cluster = view.cluster();
    this.sections = sections;
    this.source = source;
  }

  boolean write(NestedListWriter out) {
    ListHiddenIfEmpty list = new ListHiddenIfEmpty(out, "Cluster Summary", false);
    if (sections.contains(Section.STACK)) {
      String state = source.live() ? " (Pacemaker is running)" : "";
      list.entry().item("Stack: " + written(ClusterOption.CLUSTER_INFRASTRUCTURE) + state);
    }
    if (showsCoordinator()) {
      list.entry().item("Current DC: " + coordinator().map(this::coordinator).orElse("NONE"));
    }
    if (sections.contains(Section.TIMES)) {
      String here = source.node().isEmpty() ? "" : " on " + source.node();
      list.entry().item("Last updated: " + source.moments().text(cluster.now()) + here);
      out.item("Last change:  " + lastChange());
    }
    if (sections.contains(Section.COUNTS)) {
      int nodes = cluster.nodes().size();
      list.entry().item(nodes + (nodes == 1 ? " node" : " nodes") + " configured");
      out.item(instances());
    }
    if (sections.contains(Section.OPTIONS)) {
      list.entry();
      options().forEach(out::item);
    }
    boolean any = list.end();
    boolean warned = sections.contains(Section.MAINTENANCE_MODE) && writeWarning(out);
    return any || warned;
  }

  private boolean showsCoordinator() {
    return sections.contains(Section.DC) || coordinator().isEmpty();
  }

  private Optional<Node> coordinator() {
    return cluster.nodes().stream().filter(Node::coordinator).findFirst();
  }

  private String coordinator(Node node) {
    return view.name(node)
        + " (version "
        + written(ClusterOption.DC_VERSION)
        + ") - "
        + (mixesVersions() ? "MIXED-VERSION " : "")
        + "partition "
        + (cluster.quorate() ? "with" : "WITHOUT")
        + " quorum";
  }

  private boolean mixesVersions() {
    return cluster.nodes().stream()
            .map(FilteredClusterState::features)
            .flatMap(Optional::stream)
            .distinct()
            .count()
        > 1;
  }

  private String written(CibOption option) {
    return cluster.options().values().written(option).orElse("unknown");
  }

  private String lastChange() {
    Element cib = cluster.cib();
    StringBuilder text = new StringBuilder(cib.attribute("cib-last-written", ""));
    cib.attribute("update-user").ifPresent(user -> text.append(" by ").append(user));
    cib.attribute("update-client").ifPresent(client -> text.append(" via ").append(client));
    cib.attribute("update-origin").ifPresent(origin -> text.append(" on ").append(origin));
    return text.toString();
  }

  private String instances() {
    InstanceCounts counts = InstanceCounts.of(cluster);
    String text =
        counts.all() + " resource instance" + (counts.all() == 1 ? "" : "s") + " configured";
    String disabled = counts.disabled() > 0 ? counts.disabled() + " DISABLED" : "";
    String blocked =
        counts.blocked() > 0
            ? counts.blocked() + " BLOCKED from further action due to failure"
            : "";
    if (disabled.isEmpty() && blocked.isEmpty()) {
      return text;
    }
    String between = disabled.isEmpty() || blocked.isEmpty() ? "" : ", ";
    return text + " (" + disabled + between + blocked + ")";
  }

  private List<String> options() {
    Options options = cluster.options();
    return List.of(
        "STONITH of failed nodes " + (options.fencing() ? "enabled" : "disabled"),
        "Cluster is " + (options.symmetric() ? "symmetric" : "asymmetric"),
        "No quorum policy: "
            + switch (cluster.noQuorumPolicy()) {
              case STOP -> "Stop ALL resources";
              case FREEZE -> "Freeze resources";
              case IGNORE -> "Ignore";
              case DEMOTE -> "Demote promotable resources and stop all other resources";
              case FENCE -> "Suicide";
            });
  }

  private boolean writeWarning(NestedListWriter out) {
    String effect;
    if (cluster.options().is(ClusterOption.MAINTENANCE_MODE)) {
      effect = "The cluster will not attempt to start, stop or recover services";
    } else if (cluster.options().is(ClusterOption.STOP_ALL_RESOURCES)) {
      effect = "The cluster will keep all resources stopped";
    } else {
      return false;
    }
    out.blank();
    out.line("              *** Resource management is DISABLED ***");
    out.line("  " + effect);
    return true;
  }

  Optional<Element> xml() {
    Element.Builder xml = Element.builder("summary");
    if (sections.contains(Section.STACK)) {
      Element stack = Element.of("stack", "type", written(ClusterOption.CLUSTER_INFRASTRUCTURE));
      xml.child(source.live() ? stack.with("pacemakerd-state", "running") : stack);
    }
    if (showsCoordinator()) {
      xml.child(coordinatorXml());
    }
    if (sections.contains(Section.TIMES)) {
      Element update = Element.of("last_update", "time", source.moments().text(cluster.now()));
      xml.child(source.node().isEmpty() ? update : update.with("origin", source.node()));
      Element.Builder change = Element.builder("last_change");
      change.attribute("time", cluster.cib().attribute("cib-last-written", ""));
      for (String who : List.of("user", "client", "origin")) {
        change.attribute(who, cluster.cib().attribute("update-" + who, ""));
      }
      xml.child(change.build());
    }
    if (sections.contains(Section.COUNTS)) {
      InstanceCounts counts = InstanceCounts.of(cluster);
      xml.child(
          Element.builder("nodes_configured").attribute("number", cluster.nodes().size()).build());
      xml.child(
          Element.builder("resources_configured")
              .attribute("number", counts.all())
              .attribute("disabled", counts.disabled())
              .attribute("blocked", counts.blocked())
              .build());
    }
    if (sections.contains(Section.OPTIONS)) {
      xml.child(optionsXml());
    }
    Element built = xml.build();
    return built.children().isEmpty() ? Optional.empty() : Optional.of(built);
  }

  private Element coordinatorXml() {
    Node node = coordinator().orElse(null);
    if (node == null) {
      return Element.of("current_dc", "present", "false");
    }
    Element.Builder xml =
        Element.builder("current_dc")
            .attribute("present", "true")
            .attribute(
                "version", cluster.options().values().written(ClusterOption.DC_VERSION).orElse(""))
            .attributes("name", node.name(), "id", node.id());
    ResourceXml.flag(xml, "with_quorum", cluster.quorate());
    ResourceXml.flag(xml, "mixed_version", mixesVersions());
    return xml.build();
  }

  private Element optionsXml() {
    Options options = cluster.options();
    String timeout = Long.toString(options.millis(ClusterOption.FENCING_TIMEOUT));
    Element.Builder xml = Element.builder("cluster_options");
    ResourceXml.flag(xml, "fencing-enabled", options.fencing());
    xml.attribute("fencing-timeout-ms", timeout);
    ResourceXml.flag(xml, "symmetric-cluster", options.symmetric());
    xml.attribute("no-quorum-policy", policy());
    ResourceXml.flag(xml, "maintenance-mode", options.is(ClusterOption.MAINTENANCE_MODE));
    ResourceXml.flag(xml, "stop-all-resources", options.is(ClusterOption.STOP_ALL_RESOURCES));
    xml.attribute(
        "priority-fencing-delay-ms", options.millis(ClusterOption.PRIORITY_FENCING_DELAY));
    ResourceXml.flag(xml, "stonith-enabled", options.fencing());
    xml.attribute("stonith-timeout-ms", timeout);
    return xml.build();
  }

  private String policy() {
    Options.NoQuorumPolicy policy = cluster.noQuorumPolicy();
    return policy == Options.NoQuorumPolicy.FENCE
        ? "suicide"
        : policy.name().toLowerCase(Locale.ROOT);
  }
}
