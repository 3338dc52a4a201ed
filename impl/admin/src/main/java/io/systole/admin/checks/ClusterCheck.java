package io.systole.admin.checks;

import io.systole.admin.AdminException;
import io.systole.admin.Session;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.Shell;
import io.systole.admin.status.WatchdogRefusals;
import io.systole.cib.values.Values;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.kernel.NodeName;
import io.systole.node.config.NodeConfiguration;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs all checks. Each node examines itself, and this one compares the results. */
public final class ClusterCheck {

  private static final long MAX_SKEW_MILLIS = 2000;

  private ClusterCheck() {}

  public static Element run(Session session, CorosyncConf conf, boolean local)
      throws AdminException, CorosyncConf.MalformedException {
    Findings whole = new Findings();
    Optional<ClusterState> cluster = ofCluster(session, conf, whole);
    List<Element> nodes = new ArrayList<>(List.of(ofThisNode(session, conf, cluster)));
    String self = nodes.getFirst().attribute("name", "");
    for (CorosyncConf.Node other : conf.nodes()) {
      other
          .name()
          .filter(name -> !local && !NodeName.same(name, self))
          .flatMap(name -> ofOther(name, self, whole))
          .ifPresent(nodes::add);
    }
    whole.compare(nodes);
    Element checks =
        Element.builder("checks").child(whole.in(Element.of("cluster"))).children(nodes).build();
    return cluster.map(known -> Silences.apply(checks, known)).orElse(checks);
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
    new ResourceChecks(cluster, out).check(conf.nodes());
    try {
      if (session.redirection().isEmpty()) {
        fencing.ask(new RunningFencer(session.cluster(), cluster));
        for (Element refusal : WatchdogRefusals.of(session.cluster(), cluster)) {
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
    return Optional.of(cluster);
  }

  private static Element ofThisNode(
      Session session, CorosyncConf conf, Optional<ClusterState> cluster)
      throws AdminException, CorosyncConf.MalformedException {
    Shell shell = NodeShell.local(NodeShell.BRIEF);
    Findings out = new Findings();
    Optional<NodeConfiguration> node = Optional.empty();
    try {
      node = Optional.of(session.configuration());
    } catch (AdminException e) {
      out.add(Check.NOT_CHECKED, String.valueOf(e.getMessage()), "", "");
    }
    String self = node.isPresent() ? node.get().node().value() : shell.must("uname -n").strip();
    new CorosyncChecks(conf, out).check(shell.ask("systemd-detect-virt --vm").orElse("none"));
    new MachineChecks(shell, conf, out).check(self);
    new WatchdogChecks(shell, conf, cluster, out)
        .check(node.flatMap(known -> known.supervision().watchdog()));
    if (cluster.isPresent()) {
      new UnitChecks(shell, cluster.get(), out).check();
      new AgentChecks(session.agentCatalog()::describe, cluster.get(), out).check(self);
    }
    return out.in(
        Element.of("node", "name", self, "time-millis", Long.toString(System.currentTimeMillis())));
  }

  private static Optional<Element> ofOther(String name, String self, Findings out) {
    try {
      Optional<Element> node =
          NodeShell.of(name, self, NodeShell.BRIEF)
              .document("systole cluster check --local --output-as=xml || [ $? = 1 ]")
              .at("checks", "node");
      node.map(known ->
              Math.abs(
                  Values.leadingNumber(known.attribute("time-millis", "")).orElse(0)
                      - System.currentTimeMillis()))
          .filter(skew -> skew > MAX_SKEW_MILLIS)
          .ifPresent(skew ->
              out.add(
                  Check.CLOCK,
                  "the clocks of " + self + " and " + name + " are " + skew + " ms apart",
                  "at most " + MAX_SKEW_MILLIS + " ms",
                  "timedatectl set-ntp true"));
      return node;
    } catch (AdminException e) {
      out.add(
          Check.NOT_CHECKED,
          name + " is not looked at: " + e.remedy(),
          "an answer by ssh",
          "ssh " + name + " systole cluster check --local");
      return Optional.empty();
    }
  }
}
