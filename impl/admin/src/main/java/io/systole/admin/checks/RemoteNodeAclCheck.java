package io.systole.admin.checks;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableList;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.edits.AssignAclRoles;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibSection;
import io.systole.cib.NodeState;
import io.systole.cib.acl.Acl;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.NvPair;
import io.systole.kernel.AgentName;
import io.systole.node.access.SystemGroups;
import io.systole.posix.GroupMembershipCache;
import io.systole.scheduler.Plan;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the agents on remote nodes, guests and bundles that the access lists would refuse. Agents
 * do not declare the rights that they need, so the rights are guessed from the commands in each
 * agent's script.
 */
public final class RemoteNodeAclCheck {

  /** A warning that lists the agents lacking rights on one node, and the commands that fix it. */
  public record Refusal(String text, String remedy) {}

  /**
   * A right that an agent needs if a line of its script matches the pattern. {@code publish} is the
   * shell function by which Systole's own agents set transient attributes.
   */
  private enum Need {
    READ("crm_(attribute|master|failcount|mon|resource|ticket)|cibadmin|ocf_promotion_score"),
    TRANSIENT(
        "attrd_updater|crm_(attribute|master|failcount)|ocf_promotion_score|publish ([\"']|;;)"),
    PERMANENT("crm_attribute.*forever"),
    PROPERTY("crm_attribute.*crm_config"),
    FENCE("stonith_admin");

    private final Pattern line;

    Need(String command) {
      line = Pattern.compile(command);
    }
  }

  /** A permission that an agent needs. {@code part} is a sample CIB fragment for testing it. */
  private record Permission(boolean write, String xpath, Element part) {
    String word() {
      return write ? "\"write=" + xpath + "\"" : "read=" + xpath;
    }
  }

  private final ClusterState cluster;
  private final Preferences preferences;
  private final Function<AgentName, Optional<String>> scripts;
  private final Map<AgentName, Optional<List<Need>>> needs = new HashMap<>();

  private RemoteNodeAclCheck(ClusterState cluster, Function<AgentName, Optional<String>> scripts) {
    this.cluster = cluster;
    this.preferences = Plan.of(cluster).preferences();
    this.scripts = scripts;
  }

  /**
   * Finds the remote nodes whose agents need CIB access that the access lists deny. Commands on a
   * remote node run with the rights of the user named like that node.
   *
   * @param scripts gives the text of an OCF agent, if this machine has the agent
   */
  public static ImmutableList<Refusal> refusals(
      ClusterState cluster, Function<AgentName, Optional<String>> scripts) {
    if (!cluster.options().is(ClusterOption.ENABLE_ACL)) {
      return ImmutableList.of();
    }
    RemoteNodeAclCheck rights = new RemoteNodeAclCheck(cluster, scripts);
    try {
      Cib cib = Cib.of(cluster.cib());
      return cluster.nodes().stream()
          .filter(node -> !node.isMember())
          .flatMap(node -> rights.refusal(cib, node).stream())
          .collect(toImmutableList());
    } catch (CibException e) {
      throw new IllegalStateException("the state of a cluster has no CIB", e);
    }
  }

  private Optional<Refusal> refusal(Cib cib, Node node) {
    String name = node.name();
    Optional<Acl> acl =
        Acl.of(cib, SystemGroups.user(name, "", GroupMembershipCache.system().of(name)));
    if (acl.isEmpty()) {
      return Optional.empty();
    }
    Map<Permission, Boolean> granted = new HashMap<>();
    Set<String> refused = new LinkedHashSet<>();
    Set<String> missing = new LinkedHashSet<>();
    for (Resource resource : cluster.resources()) {
      if (!mayRunOn(resource, node)) {
        continue;
      }
      AgentName agent = AgentCatalog.nameOf(resource.xml());
      for (Permission permission : permissions(resource, node)) {
        if (!granted.computeIfAbsent(permission, one -> grants(acl.get(), cib, one))) {
          String unread = needs(agent).isEmpty() ? ", whose file is not on this node" : "";
          refused.add(resource.configId() + " (" + agent + unread + ")");
          missing.add(permission.word());
        }
      }
    }
    return refused.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                "on "
                    + name
                    + " the access lists would refuse commands of "
                    + String.join(", ", refused),
                remedy(cib, name, missing)));
  }

  private static boolean grants(Acl acl, Cib cib, Permission permission) {
    return acl.permits(cib.root(), ImmutableList.of(permission.part()), permission.write())
        .getFirst();
  }

  private boolean mayRunOn(Resource resource, Node node) {
    if (!resource.isPrimitive()
        || resource.orphan()
        || resource.isConnection()
        || (resource.parent() != null && resource.parent().isBundle())
        || !resource.standard().equals("ocf")) {
      return false;
    }
    if (node.isReplica() || resource.inReplica()) {
      return resource.outermost().replicas().stream()
          .anyMatch(one ->
              resource.equals(one.instance())
                  && one.connection() != null
                  && one.connection().id().equals(node.name()));
    }
    var scores = preferences.scores(resource);
    return resource.status().running().contains(node)
        || (scores.has(node.index()) && scores.get(node.index()) >= 0);
  }

  /**
   * The permissions that a resource's agent needs on a node. If the agent's script cannot be read,
   * the agent is assumed to use transient node attributes.
   */
  private List<Permission> permissions(Resource resource, Node node) {
    Set<Need> all =
        new LinkedHashSet<>(
            needs(AgentCatalog.nameOf(resource.xml())).orElse(List.of(Need.READ, Need.TRANSIENT)));
    if (resource.top().promotable()) {
      all.addAll(List.of(Need.READ, Need.TRANSIENT));
    }
    List<String> holders =
        node.isGuest() && resource.meta("container-attribute-target").equals(Optional.of("host"))
            ? cluster.nodes().stream().filter(Node::isMember).map(Node::name).toList()
            : List.of(node.name());
    List<Permission> permissions = new ArrayList<>();
    for (Need need : all) {
      holders.forEach(holder -> permissions.add(permission(need, holder, resource.configId())));
    }
    return permissions;
  }

  private Optional<List<Need>> needs(AgentName agent) {
    return needs.computeIfAbsent(agent, _ -> scripts.apply(agent).map(RemoteNodeAclCheck::needsIn));
  }

  private static List<Need> needsIn(String script) {
    List<String> lines = script.lines().filter(line -> !line.strip().startsWith("#")).toList();
    return Stream.of(Need.values())
        .filter(need -> lines.stream().anyMatch(need.line.asPredicate()))
        .toList();
  }

  private static Permission permission(Need need, String node, String resource) {
    Element state = Element.of(NodeState.TAG, "uname", node);
    Element status = Element.of("status");
    Element configuration = Element.of("configuration");
    Element pair = Element.of(NvPair.TAG, "name", resource + "_any");
    Element set = Element.of("instance_attributes").plus(pair);
    return switch (need) {
      case READ -> new Permission(false, "/cib", status.plus(state));
      case TRANSIENT ->
          new Permission(
              true,
              "//node_state[@uname='" + node + "']/transient_attributes",
              status.plus(state.plus(Element.of("transient_attributes").plus(set))));
      case PERMANENT ->
          new Permission(
              true,
              "//nodes/node[@uname='" + node + "']",
              configuration.plus(
                  Element.of("nodes").plus(Element.of("node", "uname", node).plus(set))));
      // Allow only options with the resource's prefix, so the agent cannot change enable-acl.
      case PROPERTY ->
          new Permission(
              true,
              "//crm_config//nvpair[starts-with(@name,'" + resource + "_')]",
              configuration.plus(
                  Element.of("crm_config")
                      .plus(Element.of("cluster_property_set", "id", "any").plus(pair))));
      case FENCE -> new Permission(true, "//node_state", status.plus(state));
    };
  }

  /**
   * The commands that grant the permissions. They create a new role, because {@code acl role} would
   * overwrite an existing one. They repeat the node's old roles, because {@code acl user} replaces
   * the list.
   */
  private static String remedy(Cib cib, String node, Set<String> permissions) {
    List<Element> lists = cib.section(CibSection.ACLS).children();
    String role = node + "-agents";
    for (int i = 2; lists.stream().map(Element::id).toList().contains(role); i++) {
      role = node + "-agents-" + i;
    }
    String present =
        lists.stream()
            .filter(one -> one.is("acl_target"))
            .map(AssignAclRoles::of)
            .filter(one -> one.name().equals(node))
            .flatMap(one -> one.roles().stream())
            .map(one -> one + " ")
            .collect(joining());
    return "systole acl role "
        + role
        + " "
        + String.join(" ", permissions)
        + "; systole acl user "
        + node
        + " "
        + present
        + role;
  }
}
