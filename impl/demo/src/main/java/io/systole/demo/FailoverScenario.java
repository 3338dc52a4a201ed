package io.systole.demo;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.status.ClusterStatus;
import io.systole.demo.local.AgentLog;
import io.systole.demo.local.DemoCib;
import io.systole.demo.local.DemoFilesAndPorts;
import io.systole.demo.local.DemoFilesAndPorts.LocalNode;
import io.systole.demo.local.LocalCluster;
import io.systole.demo.local.ResourcePlacementCheck;
import io.systole.kernel.trace.TraceProblem;
import io.systole.kernel.trace.TraceReport;
import io.systole.tools.command.Terminal;
import io.systole.tools.status.SummaryText;
import io.systole.tools.trace.RecordCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs the demonstration's failover, from the start of the nodes to the last check. */
final class FailoverScenario {

  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private final LocalCluster cluster;
  private final DemoFilesAndPorts layout;
  private final Terminal terminal;
  private final EventPrinter chronicle;

  FailoverScenario(LocalCluster cluster, Terminal terminal) {
    this.cluster = cluster;
    this.layout = cluster.layout();
    this.terminal = terminal;
    this.chronicle = new EventPrinter(terminal);
  }

  boolean run(Optional<DemoConsole> console)
      throws IOException, InterruptedException, AdminException {
    startAll();
    try (ServiceClient users = new ServiceClient(layout.serviceUrl())) {
      users.start();
      showStatus();
      String victim = placeOf(DemoCib.SERVICE);
      if (console.isPresent()) {
        console.get().open(survivorOf(layout.node(victim)));
      }
      Phases phases = breakAndRecover(layout.node(victim), users);
      showStatus();
      return report(phases, users);
    }
  }

  private void startAll() throws IOException, InterruptedException, AdminException {
    chronicle.report("starting " + layout.nodes().size() + " nodes in " + layout.folder());
    cluster.startAll(PATIENCE);
    try (ClusterClient client = cluster.client(layout.nodes().getFirst())) {
      client.watchCib(cib -> chronicle.update(ClusterStatus.of(cib)), () -> {});
      await(
          chronicle.first(status -> ResourcePlacementCheck.formed(status, layout.nodes().size())),
          "the nodes did not form a cluster");
      cluster.load(client, DemoCib.configuration(layout));
      await(chronicle.first(FailoverScenario::allRun), "the resources did not start");
    }
  }

  /** The moments of a failover, as {@link System#nanoTime()}. */
  private record Phases(long lost, long noticed, long fenced, long answered, long back) {}

  private Phases breakAndRecover(LocalNode victim, ServiceClient users)
      throws IOException, InterruptedException, AdminException {
    LocalNode survivor = survivorOf(victim);
    try (ClusterClient client = cluster.client(survivor)) {
      Future<Long> fenced = watchFencing(client, victim.name());
      client.watchCib(cib -> chronicle.update(ClusterStatus.of(cib)), () -> {});
      Future<Long> noticed = chronicle.first(status -> !status.online(victim.name()));
      long lost = System.nanoTime();
      chronicle.zero(lost);
      Future<Long> answered = watchService(users, victim.name(), lost);
      int killed = cluster.cutPower(victim);
      chronicle.report(
          terminal.bold("power of " + victim.name() + " is cut")
              + ": "
              + killed
              + " processes killed, the service among them");
      return new Phases(
          lost,
          await(noticed, "the loss of " + victim.name() + " was not noticed"),
          await(fenced, victim.name() + " was not fenced"),
          await(answered, "the service does not answer again"),
          await(chronicle.first(FailoverScenario::allRun), victim.name() + " did not come back"));
    }
  }

  private Future<Long> watchFencing(ClusterClient client, String node) throws AdminException {
    CompletableFuture<Long> fenced = new CompletableFuture<>();
    client.watchFencing(result -> {
      long now = System.nanoTime();
      if (result.attribute("target", "").equals(node)
          && result.attribute("status", "").equals("ok")
          && fenced.complete(now)) {
        chronicle.report(now, node + " is fenced by " + result.attribute("executor", "?"));
      }
    });
    return fenced;
  }

  /** Returns a future with the time at which the service answers again, from another node. */
  private Future<Long> watchService(ServiceClient users, String node, long lost) {
    return users
        .expectOutage(node, lost)
        .thenApply(answer -> {
          chronicle.report(
              answer.ended(),
              terminal.good("the service answers again, from " + answer.node().orElseThrow()));
          return answer.ended();
        });
  }

  private boolean report(Phases phases, ServiceClient users) throws IOException {
    terminal.line("");
    // Print the milestones in time order: the status may show the loss after the fencing.
    Stream.of(
            Map.entry("loss noticed", phases.noticed()),
            Map.entry("fenced", phases.fenced()),
            Map.entry("service answering again", phases.answered()),
            Map.entry("node back, all running", phases.back()))
        .sorted(Comparator.comparingLong(one -> one.getValue() - phases.lost()))
        .forEach(one -> phase(one.getKey(), phases.lost(), one.getValue()));
    terminal.line(users.measured(FailoverScenario::outage));
    List<String> faults =
        new ArrayList<>(
            chronicle
                .latest()
                .map(ResourcePlacementCheck::faults)
                .orElse(ImmutableList.of("no status")));
    faults.addAll(AgentLog.read(layout.agentLog()).doubleRuns(DemoCib.EVERYWHERE));
    faults.addAll(cluster.wrongWords());
    faults.addAll(wrongTraces());
    faults.forEach(fault -> terminal.line(terminal.bad("WRONG: " + fault)));
    if (faults.isEmpty()) {
      terminal.line(
          terminal.good("Every resource runs exactly where it should; nothing ever ran twice."));
    }
    return faults.isEmpty();
  }

  private static String outage(OutageMeter meter) {
    return String.format(
        Locale.ROOT,
        "The service's users had no answer for %.3f s. %d requests failed because of the outage,"
            + " %d for other reasons; %d were answered.",
        meter.outage().orElseThrow().toNanos() / 1e9,
        meter.failedInOutage(),
        meter.failedBesides(),
        meter.answered());
  }

  /** Checks that the traces of all nodes so far form one valid trace. Returns the problems. */
  private List<String> wrongTraces() {
    try {
      TraceReport report = RecordCommand.soFar(layout.folder());
      terminal.line(
          "The traces of all processes are one of "
              + report.steps()
              + " steps"
              + (report.problems().isEmpty() ? ", without a gap." : "."));
      return report.problems().stream().limit(3).map(TraceProblem::toString).toList();
    } catch (AdminException e) {
      return List.of("the traces: " + e.getMessage());
    }
  }

  private void phase(String name, long from, long to) {
    terminal.line(String.format(Locale.ROOT, "  %-28s %7.3f s", name, (to - from) / 1e9));
  }

  private LocalNode survivorOf(LocalNode victim) {
    return layout.nodes().stream().filter(node -> !node.equals(victim)).findFirst().orElseThrow();
  }

  private static boolean allRun(ClusterStatus status) {
    return ResourcePlacementCheck.faults(status).isEmpty();
  }

  private String placeOf(String resource) throws AdminException {
    return chronicle
        .latest()
        .flatMap(status ->
            status.resources().stream()
                .flatMap(top -> top.primitives().stream())
                .filter(primitive -> primitive.id().equals(resource))
                .flatMap(primitive -> primitive.active().keySet().stream())
                .findFirst())
        .orElseThrow(() -> failed(resource + " runs nowhere"));
  }

  private void showStatus() {
    terminal.line("");
    chronicle
        .latest()
        .ifPresent(status -> new SummaryText(terminal).lines(status).forEach(terminal::line));
    terminal.line("");
  }

  /** Waits for an event and returns its time. On timeout it fails and names the missing event. */
  private long await(Future<Long> moment, String otherwise)
      throws InterruptedException, AdminException {
    try {
      return moment.get(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      showStatus();
      throw failed(otherwise + " within " + PATIENCE.toSeconds() + " s");
    } catch (ExecutionException e) {
      throw new IllegalStateException("the moment of an event can't be had", e);
    }
  }

  private AdminException failed(String what) {
    return new AdminException(
        Kind.ERROR,
        what,
        Files.exists(layout.folder())
            ? "Run again with --keep-logs FOLDER and see the logs there."
            : "");
  }
}
