package io.systole.setup.backup;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.Version;
import io.systole.admin.access.Session;
import io.systole.admin.secrets.SecretCopies;
import io.systole.admin.shell.NodesOnLocalhost;
import io.systole.kernel.NodeName;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.secrets.Secrets;
import io.systole.setup.nodes.NodeFiles;
import io.systole.setup.nodes.NodeFilesAndUnits;
import io.systole.xml.Element;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Everything that a cluster needs besides its software and the data of its services.
 *
 * @param cib the CIB without its status
 * @param nodes the files of each reachable node, beginning with the node that made the backup
 * @param store the keys and leases of applications
 */
public record Backup(
    Origin origin,
    Element cib,
    ImmutableList<SecretCopies.Secret> secrets,
    ImmutableList<NodeFiles> nodes,
    Optional<VerifiedStoreSnapshot> store) {

  /**
   * The source of a backup.
   *
   * @param version the version of Systole that made the backup
   */
  public record Origin(String cluster, Instant time, String version) {}

  /**
   * Makes a backup of the running cluster, without the store. An unreachable node is left out, and
   * the user gets a warning.
   */
  public static Backup of(Session session, NodeFilesAndUnits.Finder machines, Instant now)
      throws AdminException {
    Element cib = session.cluster().query("").withoutChildren(child -> child.is("status"));
    NodeConfiguration self = session.configuration();
    if (self.engine().type() == NodeConfiguration.EngineType.REMOTE) {
      throw AdminException.usage("this is a remote node", "Run the command on a cluster node.");
    }
    NodeFilesAndUnits local = machines.of(self.node().value());
    List<NodeFiles> nodes = new ArrayList<>();
    try {
      nodes.add(NodeFiles.read(local, self.file(), self.cluster()));
    } catch (AdminException e) {
      throw e.kind() == Kind.ERROR
          ? new AdminException(Kind.NO_INPUT, e.remedy(), "A backup has keys. Make it as root.")
          : e;
    }
    for (NodeConfiguration.Member member : self.engine().members()) {
      if (!member.node().equals(self.node())) {
        other(session, machines, member.node().value()).ifPresent(nodes::add);
      }
    }
    return new Backup(
        new Origin(self.cluster(), now.truncatedTo(ChronoUnit.SECONDS), Version.build()),
        cib,
        SecretCopies.complete(Secrets.of(self), cib),
        ImmutableList.copyOf(nodes),
        Optional.empty());
  }

  /** A copy of this backup with the given snapshot of the store, or without a snapshot. */
  public Backup with(Optional<VerifiedStoreSnapshot> saved) {
    return new Backup(origin, cib, secrets, nodes, saved);
  }

  /** The names of all nodes of the cluster, even if the backup lacks a node's files. */
  public ImmutableList<String> members() throws AdminException {
    return nodes.getFirst().members();
  }

  /** Finds the node that matches a host name, by the full name or else the short name. */
  public String member(String host) throws AdminException {
    List<UnaryOperator<String>> forms =
        List.of(name -> name, name -> name.replaceFirst("[.].*", ""));
    for (UnaryOperator<String> form : forms) {
      List<String> found =
          members().stream()
              .filter(node -> NodeName.same(form.apply(node), form.apply(host)))
              .toList();
      if (found.size() == 1) {
        return found.getFirst();
      }
    }
    throw AdminException.usage(
        String.format(
            Locale.ROOT,
            "this machine, '%s', is none of the nodes %s",
            host,
            String.join(", ", members())),
        "Run the command on one of them, and name it with --self.");
  }

  /** The files of a node. If they were not saved, they are derived from another node's. */
  public NodeFiles filesOf(String node) throws AdminException {
    Optional<NodeFiles> saved =
        nodes.stream().filter(files -> NodeName.same(files.node(), node)).findFirst();
    return saved.isPresent() ? saved.get() : nodes.getFirst().forNode(node);
  }

  private static Optional<NodeFiles> other(
      Session session, NodeFilesAndUnits.Finder machines, String node) throws AdminException {
    NodeConfiguration self = session.configuration();
    Optional<NodeConfiguration> neighbour = NodesOnLocalhost.find(self, node);
    if (neighbour.isPresent()) {
      NodeFilesAndUnits local = machines.of(self.node().value());
      NodeFilesAndUnits machine = new NodeFilesAndUnits(node, local.shell(), local.root());
      return Optional.of(NodeFiles.read(machine, neighbour.get().file(), self.cluster()));
    }
    NodeFilesAndUnits machine = machines.of(node);
    try {
      machine.reach();
    } catch (AdminException unreachable) {
      session
          .caller()
          .notices()
          .accept(
              String.format(
                  Locale.ROOT,
                  "warning: %s; a restore derives its files from those of %s",
                  unreachable.getMessage(),
                  self.node()));
      return Optional.empty();
    }
    return Optional.of(NodeFiles.read(machine, self.file(), self.cluster()));
  }
}
