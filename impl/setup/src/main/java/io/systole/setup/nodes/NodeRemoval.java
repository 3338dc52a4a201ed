package io.systole.setup.nodes;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.Session;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.failover.CorosyncVotes;
import io.systole.admin.nodes.Drain;
import io.systole.admin.store.StoreReplicaWaiter;
import io.systole.cib.NodeState;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.kernel.NodeName;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Removes a node from a running cluster on Corosync. The node leaves the CIB last. */
public final class NodeRemoval {

  private static final String EMBEDDED_STEPS =
      "Drain the node and stop it. Remove its <member> from systole.xml on the other nodes, and"
          + " lower expected-votes if it is given. Drain and restart one after another. Then run:"
          + " crm_node --remove NODE --force";

  private final Session session;
  private final NodeFilesAndUnits.Finder machines;
  private final Request request;
  private final List<String> warnings = new ArrayList<>();

  /**
   * The node to remove.
   *
   * @param skipOffline whether to go on if another node is offline and cannot be reached by ssh
   * @param limit the longest wait for the node to stop
   */
  public record Request(String node, boolean skipOffline, Duration limit) {}

  public NodeRemoval(Session session, NodeFilesAndUnits.Finder machines, Request request) {
    this.session = session;
    this.machines = machines;
    this.request = request;
  }

  /** Checks the cluster and returns the steps of the removal. Changes nothing. */
  public SetupProcedure plan() throws AdminException {
    RunningCorosync corosync = RunningCorosync.of(session, machines, EMBEDDED_STEPS);
    Element cib = session.clusterCib();
    ClusterState cluster = Services.present(cib);
    String name = knownName(cib, corosync.membership());
    if (name.equals(corosync.local().name())) {
      throw AdminException.usage(name + " is this node", "Run the command on a node that stays.");
    }
    corosync.checkCalm(cluster);
    Optional<Node> node = Optional.ofNullable(cluster.node(name));
    if (node.isPresent()) {
      checkEmpty(node.get());
    }
    boolean online = node.filter(Node::online).isPresent();
    Optional<NodeInstallation> installation = installation(corosync, name, online);
    CorosyncNodes wanted = corosync.membership().without(name);
    corosync.checkWatchdog(wanted);
    checkQuorum(corosync, name, installation);
    ImmutableList.Builder<SetupProcedure.Step> steps = ImmutableList.builder();
    if (installation.isPresent()) {
      steps.add(
          new SetupProcedure.Step(
              name + ": stop the cluster, now and at each boot",
              () -> stop(installation.get(), online)));
      steps.add(
          new SetupProcedure.Step(
              name + ": delete keys, secrets and corosync.conf", installation.get()::retire));
    }
    steps.add(corosync.change(others(corosync, cluster, name), before -> before.without(name)));
    CibReferencesToNode references = CibReferencesToNode.of(cib, name);
    steps.add(
        new SetupProcedure.Step(
            "cluster: delete " + name + " from the CIB",
            references.deleted().stream()
                .map(entry -> "- " + entry)
                .collect(ImmutableList.toImmutableList()),
            () -> forget(name)));
    warnings.addAll(references.kept());
    warnings.addAll(wanted.warnings());
    return new SetupProcedure(steps.build(), ImmutableList.copyOf(warnings));
  }

  /** Fails if the CIB shows that a node may still hold resources. */
  public static void checkDown(List<Element> entries, String name) throws AdminException {
    if (entries.stream()
        .filter(entry -> entry.is(NodeState.TAG))
        .map(NodeState::new)
        .anyMatch(state -> state.hasController() || state.isExpectedUp())) {
      throw new AdminException(
          Kind.UNSAFE, name + " may still run resources", "Stop the cluster there, or fence it.");
    }
  }

  /** Fails if the node runs resources other than fence devices, or is not a cluster node. */
  static void checkEmpty(Node node) throws AdminException {
    if (!node.isMember()) {
      throw AdminException.usage(
          node.name() + " is a remote node or a guest",
          "Delete the resource that connects to it: systole resource delete");
    }
    List<String> held =
        node.running().stream().filter(one -> !one.isFenceDevice()).map(Resource::id).toList();
    if (!held.isEmpty()) {
      throw new AdminException(
          Kind.UNSAFE,
          node.name() + " still runs " + String.join(", ", held),
          "Move them away first: systole node drain " + node.name());
    }
  }

  /**
   * The node's name as the cluster spells it. {@code node add} begins by banning resources from the
   * new node. If it was interrupted, that ban may be the only place with the name.
   */
  private String knownName(Element cib, CorosyncNodes membership) throws AdminException {
    Optional<String> listed = membership.node(request.node()).flatMap(CorosyncConf.Node::name);
    if (listed.isPresent()) {
      return listed.get();
    }
    return CibReferencesToNode.of(cib, request.node()).deleted().isEmpty()
        ? CibFragments.knownNode(cib, request.node())
        : CibFragments.spelling(cib, request.node());
  }

  /** The installation to undo; empty if the machine is unreachable or has left this cluster. */
  private Optional<NodeInstallation> installation(
      RunningCorosync corosync, String name, boolean online) throws AdminException {
    NodeFilesAndUnits machine = machines.of(name);
    try {
      machine.reach();
    } catch (AdminException unreachable) {
      if (online) {
        throw unreachable;
      }
      warnings.add(
          String.format(
              Locale.ROOT,
              "%s cannot be reached, so it keeps the cluster's keys and secrets; erase it, or"
                  + " disable systole and corosync there before it joins a network",
              name));
      return Optional.empty();
    }
    Optional<NodeFileContent> conf = machine.read(corosync.files().corosyncConf().path());
    if (conf.isEmpty() && !online) {
      return Optional.empty();
    }
    NodeInstallation expected = new NodeInstallation(machine, corosync.files());
    boolean listed =
        conf.isPresent() && CorosyncNodes.of(conf.get().content()).node(name).isPresent();
    if (!online && (!listed || expected.belongsElsewhere())) {
      warnings.add(
          "the machine " + name + " is no longer set up for this cluster, and stays as it is");
      return Optional.empty();
    }
    return Optional.of(
        new NodeInstallation(
            machine, NodeFiles.read(machine, corosync.self().file(), corosync.self().cluster())));
  }

  /**
   * Fails if stopping the node would cost the quorum. The node stops before it is removed from
   * corosync.conf, so the required number of votes does not drop yet. A node votes while its
   * Corosync runs, even without Systole, so the check asks Corosync.
   */
  private static void checkQuorum(
      RunningCorosync corosync, String name, Optional<NodeInstallation> installation)
      throws AdminException {
    boolean votes =
        installation.isPresent()
            && installation.get().machine().holds("corosync-quorumtool -s | grep '^Quorate: *Yes'");
    CorosyncVotes now = corosync.votes();
    int left = now.present() - (votes ? corosync.membership().votes(name) : 0);
    if (left < now.quorum()) {
      throw new AdminException(
          Kind.NO_QUORUM,
          String.format(
              Locale.ROOT,
              "without %s the cluster has %d votes, and needs %d",
              name,
              left,
              now.quorum()),
          "Start the other nodes and the quorum device first.");
    }
  }

  private List<NodeFilesAndUnits> others(
      RunningCorosync corosync, ClusterState cluster, String name) throws AdminException {
    List<NodeFilesAndUnits> others = new ArrayList<>(List.of(corosync.local()));
    for (String other : corosync.membership().names()) {
      if (NodeName.same(other, name) || other.equals(corosync.local().name())) {
        continue;
      }
      NodeFilesAndUnits machine = machines.of(other);
      try {
        machine.reach();
        others.add(machine);
      } catch (AdminException unreachable) {
        if (Optional.ofNullable(cluster.node(other)).filter(Node::online).isPresent()) {
          throw unreachable;
        }
        if (!request.skipOffline()) {
          throw new AdminException(
              unreachable.kind(),
              unreachable.getMessage(),
              "It needs the new corosync.conf. Start it, or add --skip-offline.");
        }
        warnings.add(other + " keeps the old corosync.conf; copy the new one before it starts");
      }
    }
    return others;
  }

  private void stop(NodeInstallation installation, boolean online) throws AdminException {
    Drain drain = new Drain(session, installation.wanted().node(), request.limit());
    if (online) {
      drain.awaitReplicas(false);
    }
    installation.stop();
    if (online) {
      ClusterState _ = drain.await(node -> !node.online() && !node.unclean());
    }
  }

  private void forget(String name) throws AdminException {
    new StoreReplicaWaiter(session, request.limit()).untilMember(name, false);
    List<CibReferencesToNode.Entry> entries =
        CibReferencesToNode.of(session.clusterCib(), name).deleted();
    checkDown(entries.stream().map(CibReferencesToNode.Entry::element).toList(), name);
    if (!entries.isEmpty()) {
      session
          .cib()
          .edit(entries.stream().map(CibReferencesToNode.Entry::deletion).toArray(Element[]::new));
    }
  }
}
