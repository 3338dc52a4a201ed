package io.systole.admin.checks;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.checks.CheckResults.Scope;
import io.systole.admin.shell.NodeQueries;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.ScriptRunner;
import io.systole.admin.status.WatchdogFencingGaps;
import io.systole.admin.store.StoreStatus;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.kernel.NodeName;
import io.systole.node.access.CertificateFile;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.config.NodeConfiguration.EngineType;
import io.systole.protocol.evidence.RecoveryOnEvidenceOption;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs all checks. Each node examines itself, and the local node compares the results. */
public final class ClusterCheckRunner {

  private static final long MAX_SKEW_MILLIS = 2000;

  private ClusterCheckRunner() {}

  public enum Reach {
    THIS_NODE,
    /** All nodes that answer through the cluster. */
    CLUSTER,
    /** All nodes that answer through the cluster or by ssh. */
    CLUSTER_AND_SSH
  }

  /** Checks this node and all nodes that it reaches without ssh. The engine must be Corosync. */
  public static CheckResults run(Session session) throws AdminException {
    requireCorosync(session);
    return run(session, CorosyncConf.DEFAULT, Reach.CLUSTER);
  }

  private static void requireCorosync(Session session) throws AdminException {
    if (session.configuration().engine().type() == EngineType.JGROUPS) {
      throw new AdminException(
          AdminException.Kind.NOT_INSTALLED,
          "the checks are for nodes on Corosync, and this node has the embedded engine",
          "");
    }
  }

  public static CheckResults run(Session session, Path corosyncConf, Reach reach)
      throws AdminException {
    if (!Files.exists(corosyncConf) && session.isNode()) {
      requireCorosync(session);
    }
    try {
      return run(session, CorosyncConf.read(corosyncConf), reach);
    } catch (CorosyncConf.MalformedException e) {
      throw new AdminException(
          AdminException.Kind.CONFIGURATION, String.valueOf(e.getMessage()), "Correct the file.");
    }
  }

  private static CheckResults run(Session session, CorosyncConf conf, Reach reach)
      throws AdminException, CorosyncConf.MalformedException {
    if (session.actsForAnother()) {
      // The checks read local files with this process's rights, so refuse a restricted user.
      NodeQueries.requireUnrestricted(session);
    }
    Findings whole = new Findings();
    Optional<ClusterState> cluster = ofCluster(session, conf, whole);
    List<Scope> scopes = new ArrayList<>(List.of(ofThisNode(session, conf, cluster)));
    String self = scopes.getFirst().name();
    List<String> others =
        conf.nodes().stream()
            .flatMap(node -> node.name().stream())
            .filter(name -> reach != Reach.THIS_NODE && !NodeName.same(name, self))
            .toList();
    for (NodeQueries.Answer answer : ask(session, others)) {
      boolean bySsh =
          answer.content().isEmpty() && reach == Reach.CLUSTER_AND_SSH && !session.actsForAnother();
      ofOther(bySsh ? bySsh(answer, self) : answer, self, whole).ifPresent(scopes::add);
    }
    whole.compare(scopes);
    scopes.addFirst(whole.ofCluster());
    return new CheckResults(
        scopes.stream()
            .map(scope -> cluster.map(known -> SilencedChecks.apply(scope, known)).orElse(scope))
            .collect(ImmutableList.toImmutableList()));
  }

  /** Asks other nodes for their results. Never fails, so the local results are still shown. */
  private static List<NodeQueries.Answer> ask(Session session, List<String> nodes) {
    try {
      return NodeQueries.ask(session, Element.of("check"), nodes);
    } catch (AdminException e) {
      return nodes.stream()
          .map(node -> new NodeQueries.Answer(node, Optional.empty(), e.getMessage(), 0))
          .toList();
    }
  }

  private static Optional<ClusterState> ofCluster(Session session, CorosyncConf conf, Findings out)
      throws CorosyncConf.MalformedException {
    ClusterState cluster;
    try {
      cluster = Services.present(session.cib().query(""));
    } catch (AdminException e) {
      out.add(Check.NOT_CHECKED, "the node does not run, so its CIB is not looked at", "", "");
      return Optional.empty();
    }
    FencingChecks fencing = new FencingChecks(cluster, out);
    fencing.check(conf.nodes().size());
    new RecoveryOnEvidenceChecks(cluster.options().values(), conf, out).check();
    new ResourceChecks(cluster, out).check(conf.nodes());
    for (RemoteNodeAclCheck.Refusal refusal :
        RemoteNodeAclCheck.refusals(cluster, session.agentCatalog()::script)) {
      out.add(Check.AGENT_REFUSED, refusal.text(), "a role for the node's name", refusal.remedy());
    }
    try {
      if (session.redirection().isEmpty()) {
        fencing.ask(new FencerQueries(session.cluster(), cluster));
        for (Element refusal : WatchdogFencingGaps.of(session.cluster(), cluster)) {
          out.add(
              Check.WATCHDOG_FENCING,
              refusal.attribute("targets", "") + ": " + refusal.attribute("reason", ""),
              "a watchdog that can fence",
              refusal.attribute("remedy", ""));
        }
      }
    } catch (AdminException e) {
      out.add(Check.NOT_CHECKED, "the devices are not looked at: " + e.getMessage(), "", "");
    }
    StoreChecks.run(session, cluster, conf, out);
    return Optional.of(cluster);
  }

  private static Scope ofThisNode(
      Session session, CorosyncConf conf, Optional<ClusterState> cluster)
      throws AdminException, CorosyncConf.MalformedException {
    ScriptRunner shell = NodeShell.local(NodeShell.BRIEF);
    Findings out = new Findings();
    Optional<NodeConfiguration> node = Optional.empty();
    try {
      node = Optional.of(session.configuration());
    } catch (AdminException e) {
      out.add(Check.NOT_CHECKED, String.valueOf(e.getMessage()), "", "");
    }
    String self = node.isPresent() ? node.get().node().value() : shell.must("uname -n").strip();
    new CorosyncChecks(conf, out).check(shell.ask("systemd-detect-virt --vm").orElse("none"));
    new NodeEnvironmentChecks(shell, conf, out).check(self);
    new WatchdogChecks(shell, conf, cluster, out)
        .check(node.flatMap(known -> known.supervision().watchdog()));
    if (cluster.isPresent()) {
      new SystemdConflictChecks(shell, cluster.get(), out).check();
      new AgentChecks(session.agentCatalog()::describe, cluster.get(), out).check(self);
    }
    long nowMillis = System.currentTimeMillis();
    if (node.isPresent()) {
      PortChecks ports = new PortChecks(out);
      ports.certificates(CertificateFile.all(node.get()), Instant.ofEpochMilli(nowMillis));
      if (cluster.isPresent() && session.redirection().isEmpty()) {
        ports(session, cluster.get(), ports);
      }
    }
    return out.ofNode(self, nowMillis);
  }

  private static void ports(Session session, ClusterState cluster, PortChecks ports) {
    try {
      NodeConfiguration node = session.configuration();
      if (RecoveryOnEvidenceOption.isInEffect(cluster.options().values())) {
        ports.heartbeats(session.cluster().fencer(Element.of("fence-devices")));
      }
      if (node.remote().isPresent()) {
        ports.remoteAccess(NodeShell.local(NodeShell.BRIEF), cluster.cib());
      }
      if (node.coordination().filter(store -> store.port() > 0).isPresent()) {
        ports.store(StoreStatus.of(session.cluster(), node));
      }
    } catch (AdminException e) {
      ports.out().add(Check.NOT_CHECKED, "the ports are not looked at: " + e.getMessage(), "", "");
    }
  }

  private static NodeQueries.Answer bySsh(NodeQueries.Answer missing, String self) {
    try {
      Element result =
          NodeShell.of(missing.node(), self, NodeShell.BRIEF)
              .document("systole cluster check --local --output-as=xml || [ $? = 1 ]");
      return new NodeQueries.Answer(
          missing.node(), result.child("checks"), missing.reason(), System.currentTimeMillis());
    } catch (AdminException e) {
      return new NodeQueries.Answer(
          missing.node(), Optional.empty(), missing.reason() + "; and by ssh: " + e.remedy(), 0);
    }
  }

  private static Optional<Scope> ofOther(NodeQueries.Answer answer, String self, Findings out) {
    String name = answer.node();
    Optional<Scope> scope =
        answer.content().flatMap(checks -> checks.child("node")).map(Scope::read);
    if (scope.isEmpty()) {
      out.add(
          Check.NOT_CHECKED,
          name + " is not looked at: " + answer.reason(),
          "an answer through the cluster or by ssh",
          "on " + name + ": systole cluster check --local");
      return scope;
    }
    long skew = Math.abs(scope.get().timeMillis().orElse(0) - answer.receivedMillis());
    if (skew > MAX_SKEW_MILLIS) {
      out.add(
          Check.CLOCK,
          "the clocks of " + self + " and " + name + " are " + skew + " ms apart",
          "at most " + MAX_SKEW_MILLIS + " ms",
          "timedatectl set-ntp true");
    }
    return scope;
  }
}
