package io.systole.setup.takeover;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.checks.RemoteNodeAclCheck;
import io.systole.admin.checks.SbdConfiguration;
import io.systole.admin.shell.NodeShell;
import io.systole.agents.AgentSettings;
import io.systole.agents.CommandRunner;
import io.systole.kernel.NodeName;
import io.systole.node.PacemakerEnvironment;
import io.systole.node.access.RemoteTls;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.secrets.Secrets;
import io.systole.remote.Handshake;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.xml.Element;
import java.util.Map;
import java.util.TreeMap;

/** The checks before a takeover that only the node itself can run. They change nothing. */
public record NodePreflight(Session session, ClusterState cluster, Node node) {

  /** Runs the checks. Each finding is an element whose name is a {@link PreflightFinding}. */
  public ImmutableList<Element> run() throws AdminException {
    NodeConfiguration own;
    try {
      own = session.configuration();
    } catch (AdminException e) {
      return ImmutableList.of(PreflightFinding.OBSTACLE.saying(String.valueOf(e.getMessage())));
    }
    ImmutableList.Builder<Element> found = ImmutableList.builder();
    if (!NodeName.same(own.node().value(), node.name())) {
      found.add(
          PreflightFinding.OBSTACLE.saying(
              "Systole would run as " + own.node() + "; name the node in " + own.file()));
    }
    if (RemoteNodeHandover.isNeeded(cluster)) {
      try {
        // Only check the TLS setup. Do not connect, because the remote node would report the
        // connection as an intrusion.
        var _ = RemoteTls.handshake(own.remoteNodes());
      } catch (Handshake.RejectedException e) {
        found.add(
            PreflightFinding.OBSTACLE.saying("remote nodes can't be reached: " + e.getMessage()));
      }
    }
    for (RemoteNodeAclCheck.Refusal refusal :
        RemoteNodeAclCheck.refusals(cluster, session.agentCatalog()::script)) {
      found.add(
          PreflightFinding.ADVICE.saying(
              "warning: " + refusal.text() + "; under Systole: " + refusal.remedy()));
    }
    found.addAll(
        new WatchdogPreflight(SbdConfiguration.of(NodeShell.local(NodeShell.BRIEF)), own, cluster)
            .run());
    PacemakerEnvironment.withoutEffect(PacemakerEnvironment.ofFiles(own))
        .forEach(text -> found.add(PreflightFinding.WARNING.saying(text)));
    Secrets secrets = Secrets.in(PacemakerOrSystole.PACEMAKER.secrets());
    return found
        .addAll(new AgentPreflight(besidePacemaker(session.agents()), secrets, cluster).run(node))
        .build();
  }

  /** Makes agents use Pacemaker's commands, because Systole's daemons are not running yet. */
  private static AgentSettings besidePacemaker(AgentSettings own) {
    Map<String, String> environment = new TreeMap<>(own.environment());
    environment.put("PATH", CommandRunner.PATH);
    environment.put("HA_SBIN_DIR", "/usr/sbin");
    return new AgentSettings(
        own.own(),
        own.ocfRoots(),
        own.fenceFolders(),
        ImmutableSortedMap.copyOf(environment),
        own.services());
  }
}
