package io.systole.simulation;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.kernel.NodeName;
import io.systole.protocol.controller.ControllerState;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Three nodes with a board each, and the resource {@code db}, which prefers n3. */
final class ThreeNodes {

  static final Duration SOON = Duration.ofMinutes(2);

  final Simulation run;
  final SimNode n1;
  final SimNode n2;
  final SimNode n3;

  /**
   * Boots the nodes, and waits until db runs. Some tests let it run twice.
   *
   * @param options of the cluster, each as {@code name=value}, separated by blanks
   * @param meta the same for db
   */
  ThreeNodes(Theme theme, String options, String meta) throws XmlException, CibException {
    SimulationOptions schedule = SimulationOptions.of(7).with(theme).quiet();
    Cib cib = cib(schedule.names(), "dc-deadtime=5s " + options, meta);
    run =
        new Simulation(
            schedule,
            new Workload(cib, ImmutableSortedSet.of(), List.of(), List.of(), AgentScript.QUICK));
    run.cluster().promises().allowBranches();
    n1 = run.node("n1");
    n2 = run.node("n2");
    n3 = run.node("n3");
    run.boot();
    run.runFor(Duration.ofSeconds(40));
    await("db runs on n3", SOON, () -> runsOn(n3));
  }

  private static Cib cib(List<NodeName> names, String options, String meta)
      throws XmlException, CibException {
    StringBuilder nodes = new StringBuilder();
    StringBuilder boards = new StringBuilder();
    for (NodeName node : names) {
      String board = SimulatedCib.board(node);
      nodes.append("<node id='" + (names.indexOf(node) + 1) + "' uname='" + node + "'/>");
      boards
          .append("<primitive id='" + board + "' class='stonith' type='fence_simulated'>")
          .append(pairs("instance_attributes", board, "pcmk_host_list=" + node))
          .append("</primitive>");
    }
    return Cib.of(
        Xml.parse(
            "<cib validate-with='pacemaker-4.0' epoch='1'><configuration><crm_config>"
                + pairs("cluster_property_set", "options", options)
                + ("</crm_config><nodes>" + nodes + "</nodes><resources>" + boards)
                + "<primitive id='db' class='ocf' provider='systole' type='Dummy'>"
                + pairs("meta_attributes", "db", meta)
                + "<operations><op id='watch' name='monitor' interval='10s'/></operations>"
                + "</primitive></resources><constraints>"
                + "<rsc_location id='prefers' rsc='db' node='n3' score='100'/>"
                + "</constraints></configuration></cib>"));
  }

  private static String pairs(String set, String owner, String words) {
    Element.Builder all = Element.builder(set).attribute("id", owner + "-set");
    for (String word : Splitter.on(' ').omitEmptyStrings().split(words)) {
      String name = word.substring(0, word.indexOf('='));
      String value = word.substring(name.length() + 1);
      all.child(Element.of("nvpair", "id", owner + "-" + name, "name", name, "value", value));
    }
    return all.build().toString();
  }

  World world() {
    return run.cluster().world();
  }

  boolean runsOn(SimNode node) {
    return world().isRunning(node.name(), "db");
  }

  /** Makes db fail on n3. */
  void breakDb() {
    world().runs(n3.name(), "db", false);
  }

  SimNode dc() {
    return run.nodes().values().stream()
        .filter(node ->
            node.state(Role.CONTROLLER, ControllerState.class)
                .flatMap(ControllerState::dc)
                .isPresent())
        .findFirst()
        .orElseThrow();
  }

  void cutOff(SimNode node) {
    run.chaos().partition(List.of(Set.of(node.name()), others(node)));
  }

  private Set<NodeName> others(SimNode node) {
    return Sets.difference(run.nodes().keySet(), Set.of(node.name()));
  }

  /** From now on the node's board reports a success, and switches nothing. */
  void keepPowerOn(SimNode node) {
    run.power()
        .plugIn(
            new Computer() {
              @Override
              public NodeName name() {
                return node.name();
              }

              @Override
              public Health health() {
                return node.health();
              }

              @Override
              public boolean isUp() {
                return true;
              }

              @Override
              public void boot() {}

              @Override
              public void crash() {}
            });
  }

  /** Sets a node's clock days ahead of all others. */
  void setClockAhead(SimNode node) {
    long day = Duration.ofDays(1).toMillis();
    Draws draws = new Draws(1);
    while (others(node).stream()
        .anyMatch(
            other -> run.node(other.value()).clock().millis() + day > node.clock().millis())) {
      node.clock().jump(draws);
    }
  }

  /** Ends the split, and lets the parts merge. */
  void heal() {
    run.cluster().network().heal();
    run.runFor(Duration.ofSeconds(40));
  }

  CompletableFuture<Element> send(SimNode node, Role role, Element request) {
    return node.connect(role).orElseThrow().requestAsync(request);
  }

  Element ask(SimNode node, Role role, Element request) {
    CompletableFuture<Element> answer = send(node, role, request);
    await("the answer to " + request, SOON, answer::isDone);
    return answer.join();
  }

  void await(String what, Duration longest, BooleanSupplier condition) {
    try {
      run.await(
          Promise.CONVERGES,
          longest,
          () -> condition.getAsBoolean() ? ImmutableList.of() : ImmutableList.of(what));
    } catch (BrokenPromise e) {
      throw new AssertionError(story() + e.getMessage(), e);
    }
  }

  String story() {
    return run.cluster().story().text();
  }
}
