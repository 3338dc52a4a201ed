package io.systole.setup.nodes;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.Session;
import io.systole.admin.checks.FencerQueries;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.nodes.Drain;
import io.systole.admin.nodes.NodeActions;
import io.systole.admin.plan.PlanPreview;
import io.systole.admin.plan.Step;
import io.systole.admin.secrets.SecretCopies;
import io.systole.admin.shell.ScriptRunner;
import io.systole.admin.store.StoreReplicaWaiter;
import io.systole.cib.configuration.ConfigurationEdits;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEditCodec;
import io.systole.kernel.NodeName;
import io.systole.node.secrets.Secrets;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Adds a node to a running cluster on Corosync, or sets up a member whose machine was reinstalled.
 *
 * <p>Until the addition is finished, a ban keeps resources off the new node. Standby cannot be used
 * for this purpose, because standby needs the node's entry in the CIB. The cluster would fence a
 * node that has such an entry but has not joined yet.
 */
public final class NodeAddition {

  private static final String BAN_PREFIX = "systole-joining-";

  private static final String EMBEDDED_STEPS =
      "Add a <member> to systole.xml on all nodes, and raise expected-votes if it is given. Drain"
          + " and restart one node after another. Copy systole.xml and the key to the new node, set"
          + " its attribute 'node', and start it. Then run: systole secret sync";

  private final Session session;
  private final NodeFilesAndUnits.Finder machines;
  private final Request request;
  private final String name;

  /**
   * The node to add.
   *
   * @param standby forces standby. Otherwise the node gets standby only if a service would move to
   *     it
   * @param force whether the files of another cluster on the node's machine are replaced
   * @param limit the longest wait for the node
   */
  public record Request(
      NewClusterSettings.Place place, boolean standby, boolean force, Duration limit) {}

  public NodeAddition(Session session, NodeFilesAndUnits.Finder machines, Request request) {
    this.session = session;
    this.machines = machines;
    this.request = request;
    this.name = request.place().node().value();
  }

  /** Checks the cluster and the machine. Returns no steps if the node is already a member. */
  public SetupProcedure plan() throws AdminException {
    RunningCorosync corosync = RunningCorosync.of(session, machines, EMBEDDED_STEPS);
    Element cib = session.clusterCib();
    ClusterState cluster = Services.present(cib);
    int highestId = highestOtherId(cib, name);
    RunningCorosync.Edit edit = before -> before.with(request.place(), highestId);
    CorosyncNodes wanted = edit.apply(corosync.membership());
    checkName(cib, corosync.membership());
    if (isOnline(cluster, name) && bans(cib).isEmpty()) {
      return new SetupProcedure(ImmutableList.of(), ImmutableList.of());
    }
    corosync.checkCalm(cluster);
    corosync.checkWatchdog(wanted);
    List<NodeFilesAndUnits> others = others(corosync, cluster);
    checkQuorum(corosync, wanted, isOnline(cluster, name));
    NodeInstallation installation = installation(corosync, wanted);
    ImmutableList.Builder<SetupProcedure.Step> steps = ImmutableList.builder();
    steps.add(
        new SetupProcedure.Step("cluster: keep resources off " + name + " for now", this::ban));
    if (!installation.runs()) {
      steps.add(install(installation, corosync, cib));
    } else if (!installation.isMember()) {
      throw new AdminException(
          Kind.UNSAFE,
          "Systole runs on " + name + ", outside this cluster",
          "Stop it there first.");
    }
    steps.add(corosync.change(others, edit));
    steps.add(
        new SetupProcedure.Step(
            name + ": start the cluster, now and at each boot",
            () -> {
              installation.startEngine();
              NodeInstallation.start(List.of(installation));
            }));
    steps.add(new SetupProcedure.Step(releaseTitle(), this::release));
    return new SetupProcedure(steps.build(), warnings(cluster, wanted));
  }

  static int highestOtherId(Element cib, String name) {
    return CibFragments.nodes(cib)
        .filter(node -> !NodeName.same(node.attribute("uname", ""), name))
        .flatMap(node -> Optional.ofNullable(Ints.tryParse(node.id())).stream())
        .max(Integer::compare)
        .orElse(0);
  }

  private void checkName(Element cib, CorosyncNodes membership) throws AdminException {
    if (membership.node(name).isEmpty() && CibFragments.node(cib, name).isPresent()) {
      throw new AdminException(
          Kind.EXISTS,
          "the CIB has a remote or former node " + name,
          "Choose another name. To remove a former node: systole node remove " + name);
    }
    for (String ban : bans(cib)) {
      String other = ban.substring(BAN_PREFIX.length());
      if (!other.equals(name)) {
        throw new AdminException(
            Kind.UNSAFE,
            "the addition of " + other + " is not finished",
            "Repeat that command, or take it back: systole node remove " + other);
      }
    }
  }

  /** The machines that need the new node list. Without it, they would reject the new node. */
  private List<NodeFilesAndUnits> others(RunningCorosync corosync, ClusterState cluster)
      throws AdminException {
    List<NodeFilesAndUnits> others = new ArrayList<>(List.of(corosync.local()));
    for (String other : corosync.membership().names()) {
      if (!other.equals(name) && !other.equals(corosync.local().name())) {
        if (corosync.membership().node(name).isPresent() && !isOnline(cluster, other)) {
          // We are setting up a reinstalled member, not adding a new one. Skip offline peers,
          // because they may have been reinstalled too and get their files when they are set up.
          continue;
        }
        NodeFilesAndUnits machine = machines.of(other);
        machine.reach();
        others.add(machine);
      }
    }
    return others;
  }

  /**
   * Fails if the addition would cost the quorum. The number of votes needed rises as soon as the
   * node is listed, but the node votes only after it has joined.
   */
  private void checkQuorum(RunningCorosync corosync, CorosyncNodes wanted, boolean joined)
      throws AdminException {
    int present = corosync.votes().present();
    if (!joined && corosync.membership().node(name).isEmpty() && present < wanted.quorum()) {
      throw new AdminException(
          Kind.NO_QUORUM,
          String.format(
              Locale.ROOT,
              "with %s the cluster needs %d votes, and has %d until that node has joined",
              name,
              wanted.quorum(),
              present),
          "Start the other nodes and the quorum device first.");
    }
  }

  /** The files for the new node. If the machine has a matching {@code systole.xml}, it is kept. */
  private NodeInstallation installation(RunningCorosync corosync, CorosyncNodes wanted)
      throws AdminException {
    NodeFilesAndUnits machine = machines.of(name);
    machine.reach();
    NodeFileContent conf = corosync.files().corosyncConf().with(wanted.text().bytes());
    NodeFiles files = corosync.files().plus(List.of(conf)).forNode(name);
    Optional<NodeFileContent> own = machine.read(files.configuration());
    if (own.isPresent()) {
      NodeSettings settings = NodeSettings.of(own.get());
      if (settings.isOf(corosync.self().cluster(), name)
          && settings.corosyncConf().equals(Optional.of(conf.path()))) {
        files = files.plus(List.of(own.get()));
      }
    }
    return new NodeInstallation(machine, files);
  }

  private SetupProcedure.Step install(
      NodeInstallation installation, RunningCorosync corosync, Element cib) throws AdminException {
    installation.check();
    if (installation.belongsElsewhere() && !request.force()) {
      throw new AdminException(
          Kind.EXISTS,
          name + " has the corosync.conf or the key of another cluster",
          "Add --force to replace them.");
    }
    for (Element resource : cib.at("configuration").orElseThrow().descendants().toList()) {
      String unit = resource.attribute("type", "");
      if (resource.is("primitive")
          && resource.attribute("class", "").matches("systemd|service|lsb")
          && installation.machine().holds("systemctl is-active -- " + ScriptRunner.quoted(unit))) {
        throw new AdminException(
            Kind.UNSAFE,
            String.format(
                Locale.ROOT,
                "%s runs on %s, so the cluster would find %s twice and restart it",
                unit,
                name,
                resource.id()),
            "On " + name + ": systemctl disable --now " + unit);
      }
    }
    return installation.install(
        SecretCopies.complete(Secrets.of(corosync.self()), cib), installation.isMember());
  }

  private ImmutableList<String> warnings(ClusterState cluster, CorosyncNodes wanted)
      throws AdminException {
    ImmutableList.Builder<String> warnings = ImmutableList.builder();
    if (cluster.options().fencing()
        && !new FencerQueries(session.cluster(), cluster).canFence(name)) {
      warnings.add(
          String.format(
              Locale.ROOT,
              "no fence device can fence %1$s, so nothing is recovered after its loss; create one:"
                  + " systole resource create power-%1$s stonith:AGENT pcmk_host_list=%1$s ...",
              name));
    }
    return warnings.addAll(wanted.warnings()).build();
  }

  private String releaseTitle() {
    return String.format(
        Locale.ROOT,
        "cluster: wait for %s, and %s",
        name,
        request.standby()
            ? "put it in standby"
            : "let it run resources unless that interrupts a service");
  }

  private void ban() throws AdminException {
    session
        .cib()
        .modify(
            "constraints",
            bareBan().toBuilder()
                .attributes("rsc-pattern", ".*", "node", name, "score", "-INFINITY")
                .build());
  }

  /** Lifts the new node's ban. If a running service would then move, puts the node in standby. */
  private void release() throws AdminException {
    Drain drain = new Drain(session, name, request.limit());
    ClusterState joined = drain.await(node -> node.online() && !node.pending());
    new StoreReplicaWaiter(session, request.limit()).untilMember(name, true);
    Element cib = session.clusterCib();
    Element free =
        CibFragments.merged(
            cib, "constraints", bareBan().toBuilder().attribute("score", "0").build());
    List<String> moved =
        PlanPreview.of(cib, free, joined.now(), Origin.LIVE).interruptions().stream()
            .map(Step::resource)
            .distinct()
            .toList();
    List<Element> edits = new ArrayList<>();
    if (request.standby() || !moved.isEmpty()) {
      edits.addAll(
          CibEditCodec.write(
                  CibChange.of(
                      ConfigurationEdits.between(
                          cib, NodeActions.withAttribute(cib, name, NodeActions.STANDBY, "true"))))
              .children());
    }
    edits.add(Element.of("delete", "section", "constraints").plus(bareBan()));
    session.cib().edit(edits.toArray(Element[]::new));
    if (!request.standby() && !moved.isEmpty()) {
      session
          .caller()
          .notices()
          .accept(
              String.format(
                  Locale.ROOT,
                  "%1$s is in standby, because its use would interrupt %2$s. To accept that:"
                      + " systole node unstandby %1$s",
                  name,
                  String.join(", ", moved)));
    }
  }

  private Element bareBan() {
    return Element.of("rsc_location", "id", BAN_PREFIX + name);
  }

  private static List<String> bans(Element cib) {
    return cib.at("configuration", "constraints").stream()
        .flatMap(constraints -> constraints.children("rsc_location").stream())
        .map(Element::id)
        .filter(id -> id.startsWith(BAN_PREFIX))
        .toList();
  }

  private static boolean isOnline(ClusterState cluster, String node) {
    return Optional.ofNullable(cluster.node(node)).filter(Node::online).isPresent();
  }
}
