package io.systole.simulation;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import io.systole.kernel.NodeName;
import io.systole.protocol.cib.CibState;
import io.systole.simulation.calls.Chronicle;
import io.systole.simulation.calls.Finding;
import io.systole.simulation.calls.Incident.Kind;
import io.systole.simulation.calls.Rule;
import io.systole.simulation.calls.Service;
import io.systole.simulation.calls.Span;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A simulated cluster with a drawn layout. It records the state of the world for the checks. */
final class RecordedCluster {

  private static final Duration TICK = Duration.ofSeconds(1);

  /** Long enough for several slow operations and timeouts in a row. */
  private static final Duration TIME_TO_CONVERGE = Duration.ofMinutes(45);

  /** A cluster that calls so many agents without a new event is in a loop. */
  private static final int MAX_BUSY_SECONDS = 400;

  /** So is one whose daemons take so many steps. A whole play has a few thousand. */
  private static final int MAX_STEPS = 60_000;

  private final Layout layout;
  private final Recorder recorder = new Recorder(() -> run().time().now());
  private final RecordedAgents agents = new RecordedAgents(recorder, () -> run().cluster());
  private final Simulation run;
  private final World world;
  private final Guests guests;

  /** The resources and roles that should work, each with its resource or first instance. */
  private final Map<String, Service> wanted = new TreeMap<>();

  private String dc = "";
  private long storyFrom;

  RecordedCluster(Layout layout, SimulationOptions options) {
    this.layout = layout;
    List<NodeName> remotes = layout.remoteNodes().stream().map(NodeName::new).toList();
    this.run =
        new Simulation(
            options,
            new Workload(
                new LayoutCib(layout).cib(), layout.runOnce(), layout.limits(), remotes, agents));
    this.world = run.cluster().world();
    for (Service service : layout.services()) {
      if (service.equals(layout.service(service.primitive()))) {
        wanted.put(goal(service), service);
      }
    }
    this.guests = new Guests(layout, run.cluster(), recorder);
    run.listen(this::stepped);
    run.nodes()
        .forEach((name, node) ->
            node.onInstall(() ->
                recorder.happened(Kind.EXECUTOR_RESTART, name.value(), Span.at(recorder.now()))));
  }

  Layout layout() {
    return layout;
  }

  Simulation run() {
    return run;
  }

  Recorder recorder() {
    return recorder;
  }

  RecordedAgents agents() {
    return agents;
  }

  /** The DC that the CIB named last. */
  String dc() {
    return dc;
  }

  Computer machine(String name) {
    RemoteNode remote = run.cluster().remotes().get(new NodeName(name));
    return remote == null ? run.node(name) : remote;
  }

  /** Whether the lead resource works where the scenario expects it. */
  boolean isAtSource() {
    return workingOn(layout.lead()).contains(new NodeName(layout.source()));
  }

  private List<NodeName> workingOn(Service service) {
    List<NodeName> nodes = new ArrayList<>();
    layout.instances(service).forEach(one -> nodes.addAll(world.runningOn(goal(one))));
    return nodes;
  }

  private static String goal(Service service) {
    return service.is(Service.Trait.PROMOTABLE) ? Service.promoted(service.id()) : service.id();
  }

  /** The cluster nodes whose daemons run. */
  List<SimNode> members() {
    return run.nodes().values().stream().filter(node -> node.isUp() && !node.hasLeft()).toList();
  }

  /** Runs the script, and checks all that happened. A broken promise ends the script. */
  List<Finding> judge(Runnable script) {
    List<Finding> found = new ArrayList<>(judgePromises(script));
    found.addAll(Rule.check(recorder.chronicle(layout)));
    return found;
  }

  /** The same without the rules for calls. */
  List<Finding> judgePromises(Runnable script) {
    List<Finding> found = new ArrayList<>();
    try {
      run.boot();
      script.run();
    } catch (BrokenPromise e) {
      String kind = e.promise().name();
      found.add(
          new Finding(
              kind, recorder.now(), String.valueOf(e.getMessage()).replace(kind + ": ", "")));
      Optional.ofNullable(e.getCause())
          .map(Throwables::getStackTraceAsString)
          .ifPresent(recorder::note);
    }
    return found;
  }

  void runFor(Duration span) {
    for (long second = 0; second < span.toSeconds(); second++) {
      run.runFor(TICK);
      look();
    }
  }

  /** Runs until the cluster has a DC and has connected to all nodes that can be there. */
  void awaitConnections() {
    run.await(
        Promise.CONVERGES,
        TIME_TO_CONVERGE,
        () -> {
          look();
          return Stream.concat(
                  Stream.of("there is no DC").filter(_ -> dc.isEmpty()),
                  run.cluster().remotes().values().stream()
                      .filter(node -> !node.isConnected())
                      .map(node -> node.name().value())
                      .filter(node -> !node.equals(Layout.BUNDLE_NODE))
                      .map(node -> node + " is not connected"))
              .collect(ImmutableList.toImmutableList());
        });
    runFor(TICK.multipliedBy(3));
  }

  /** Runs until nothing has happened for a while. */
  void awaitQuiet() {
    await(List::of);
  }

  /** Runs until, in addition, all resources work. */
  void awaitRest() {
    await(() ->
        wanted.entrySet().stream()
            .filter(one ->
                recorder.holds(Kind.OUTAGE, one.getKey())
                    && !recorder.holds(Kind.DELETED, one.getValue().id()))
            .map(one -> one.getKey() + " works nowhere")
            .toList());
  }

  private void await(Supplier<List<String>> missing) {
    long end = recorder.now() + TIME_TO_CONVERGE.toMillis();
    long lastStep = run.cluster().story().count() + MAX_STEPS;
    int busySeconds = 0;
    do {
      long before = recorder.lastActivity();
      runFor(TICK);
      busySeconds += recorder.lastActivity() == before ? 0 : 1;
      if (run.cluster().story().count() > lastStep) {
        throw new BrokenPromise(Promise.CONVERGES, "the daemons are in a loop " + missing.get());
      }
      if (recorder.now() > end || busySeconds > MAX_BUSY_SECONDS) {
        throw new BrokenPromise(
            Promise.CONVERGES,
            (busySeconds > MAX_BUSY_SECONDS ? "the calls do not end " : "no rest ")
                + missing.get());
      }
    } while (recorder.quietMillis() <= Chronicle.REST_MILLIS || !missing.get().isEmpty());
  }

  /** Keeps the lines of the daemons if a story may need them. */
  void keep(Set<Detail> details) {
    if (!details.isEmpty()) {
      run.cluster().story().keepAll();
    }
  }

  /** Ends the preparation. A short story begins here. */
  void beginStory() {
    storyFrom = recorder.now();
    recorder.note("the DC is " + dc + "; " + placement());
  }

  /** The calls and events, with the findings and the wanted details. */
  String story(List<Finding> findings, Set<Detail> details) {
    boolean whole =
        details.contains(Detail.PREPARATION)
            || findings.stream().anyMatch(found -> found.at() < storyFrom);
    long from = whole ? 0 : storyFrom;
    Stream<String> daemons =
        details.contains(Detail.LOGS) || details.contains(Detail.STEPS)
            ? run.cluster()
                .story()
                .text()
                .lines()
                .filter(line -> line.matches(" *\\d+\\.\\d{4} .*") && millis(line) >= from)
                .filter(line -> details.contains(Detail.STEPS) || line.contains(" logs: "))
            : Stream.empty();
    List<String> lines = new ArrayList<>(List.of(layout.toString()));
    Stream.concat(daemons, recorder.story(from))
        .sorted(Comparator.comparingLong(RecordedCluster::millis))
        .forEach(lines::add);
    lines.add("at the end: " + placement());
    cib().filter(_ -> details.contains(Detail.CIB)).map(Xml::writeIndented).ifPresent(lines::add);
    findings.forEach(found -> lines.add(found.toString()));
    return String.join("\n", lines);
  }

  private static long millis(String line) {
    return Long.parseLong(line.substring(0, line.indexOf('.') + 4).replace(".", "").strip());
  }

  private String placement() {
    return wanted.entrySet().stream()
        .map(one -> one.getKey() + " on " + workingOn(one.getValue()))
        .collect(Collectors.joining(", "));
  }

  Optional<Element> cib() {
    return members().stream()
        .flatMap(node -> node.state(Role.CIB, CibState.class).stream())
        .findFirst()
        .map(state -> state.copy().cib().root());
  }

  private void look() {
    guests.follow();
    wanted.forEach(
        (name, service) -> recorder.set(Kind.OUTAGE, name, workingOn(service).isEmpty()));
    countMembers();
    String named = cib().flatMap(root -> root.attribute("dc-uuid")).map("n"::concat).orElse(dc);
    if (!named.equals(dc)) {
      dc = named;
      recorder.note("the DC is " + dc);
    }
  }

  /** The engine of a node votes while that has power, also without the daemons. */
  private void countMembers() {
    long voters = run.nodes().values().stream().filter(SimNode::isUp).count();
    recorder.set(Kind.NO_QUORUM, "", voters * 2 <= run.nodes().size());
  }

  private void stepped(ClusterStep step) {
    switch (step.kind()) {
      case CRASH, FENCE, BOOT -> {
        String node = step.who();
        recorder.set(Kind.DOWN, node, step.kind() != ClusterStep.Kind.BOOT);
        recorder.set(Kind.UNFENCED, node, step.kind() == ClusterStep.Kind.CRASH);
        recorder.set(
            Kind.AWAY,
            node,
            step.kind() == ClusterStep.Kind.BOOT
                && machine(node) instanceof SimNode booted
                && booted.bootsIdle());
        recorder.interruptAll(node);
        run.time().after(Duration.ZERO, this::countMembers);
        run.time().after(Duration.ZERO, guests::follow);
      }
      case STOP -> run.time().after(Duration.ZERO, guests::follow);
      default -> {}
    }
  }
}
