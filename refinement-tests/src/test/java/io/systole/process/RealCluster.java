package io.systole.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.WaitForIdle;
import io.systole.demo.local.AgentLog;
import io.systole.demo.local.DemoCib;
import io.systole.demo.local.DemoFilesAndPorts;
import io.systole.demo.local.DemoFilesAndPorts.LocalNode;
import io.systole.demo.local.LocalCluster;
import io.systole.demo.local.ResourcePlacementCheck;
import io.systole.demo.local.StatusWatch;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.junit.jupiter.api.Assumptions;

/**
 * Three nodes as processes of this machine, started from the image that was built, with the
 * demonstration's configuration, agents and fence devices.
 */
final class RealCluster implements AutoCloseable {

  static final Duration PATIENCE = Duration.ofSeconds(90);

  private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

  private static final int SIZE = 3;
  private static final String IMAGE = "systole.home";
  private static final String KEPT_LOGS = "systole.test.logs";

  private final LocalCluster cluster;

  private RealCluster(LocalCluster cluster) {
    this.cluster = cluster;
  }

  /** Starts a cluster and waits until everything runs. A missing image is reported. */
  static RealCluster started() throws IOException, InterruptedException, AdminException {
    RealCluster cluster = prepared();
    cluster.start();
    return cluster;
  }

  /** Returns the built image. A missing image is reported. */
  static Path image() {
    Path image = Path.of(System.getProperty(IMAGE, "impl/dist/target/systole"));
    if (!Files.isExecutable(image.resolve("bin/systoled"))) {
      Assumptions.abort("SKIPPED: there is no image at " + image + "; run ci/build or mvn verify");
    }
    return image;
  }

  /** A cluster whose folder is there and whose nodes are not started yet. */
  static RealCluster prepared() throws IOException {
    return prepared(false);
  }

  /** The same for tests that disturb single roles, or read their logs. */
  static RealCluster withProcessPerRole() throws IOException {
    return prepared(true);
  }

  private static RealCluster prepared(boolean processPerRole) throws IOException {
    Path _ = image();
    DemoFilesAndPorts layout =
        DemoFilesAndPorts.create(Files.createTempDirectory("systole-test-"), SIZE, processPerRole);
    Optional<Path> logs = Optional.ofNullable(System.getProperty(KEPT_LOGS)).map(Path::of);
    return new RealCluster(new LocalCluster(layout, logs));
  }

  void start() throws IOException, InterruptedException, AdminException {
    cluster.startAll(PATIENCE);
    LocalNode first = nodes().getFirst();
    awaitStatus(first, status -> ResourcePlacementCheck.formed(status, SIZE), "a cluster of three");
    try (ClusterClient client = client(first)) {
      cluster.load(client, DemoCib.configuration(layout()));
    }
    awaitAllRun(first);
  }

  DemoFilesAndPorts layout() {
    return cluster.layout();
  }

  List<LocalNode> nodes() {
    return layout().nodes();
  }

  LocalNode node(String name) {
    return layout().node(name);
  }

  /** A node that is not {@code other}. */
  LocalNode otherThan(LocalNode other) {
    return nodes().stream().filter(node -> !node.equals(other)).findFirst().orElseThrow();
  }

  ClusterClient client(LocalNode node) {
    return cluster.client(node);
  }

  Process powerOn(LocalNode node) throws IOException {
    return cluster.start(node);
  }

  /** Restarts the supervisor of a node, as an init system does when the supervisor ends. */
  Process startSupervisor(LocalNode node) throws IOException {
    return cluster.start(node, "again");
  }

  void cutPower(LocalNode node) throws IOException {
    cluster.cutPower(node);
  }

  void awaitDaemons(LocalNode node, Process process) throws InterruptedException, AdminException {
    cluster.awaitDaemons(node, process, PATIENCE);
  }

  ClusterStatus status(LocalNode asked) throws AdminException {
    try (ClusterClient client = client(asked)) {
      return ClusterStatus.of(client.query(""));
    }
  }

  /** The node that coordinates, as {@code asked} knows it. */
  LocalNode dc(LocalNode asked) throws AdminException {
    return node(status(asked).dc().orElseThrow());
  }

  /** The node on which the service runs, as {@code asked} knows it. */
  LocalNode serviceNode(LocalNode asked) throws AdminException {
    return status(asked).resources().stream()
        .flatMap(top -> top.primitives().stream())
        .filter(primitive -> primitive.id().equals(DemoCib.SERVICE))
        .map(primitive -> node(primitive.active().firstKey()))
        .findFirst()
        .orElseThrow();
  }

  /** Waits until the CIB of {@code asked} shows what is wanted. */
  ClusterStatus awaitStatus(LocalNode asked, Predicate<ClusterStatus> wanted, String what)
      throws InterruptedException, AdminException {
    StatusWatch watch = new StatusWatch();
    try (ClusterClient client = client(asked)) {
      client.watchCib(cib -> watch.update(ClusterStatus.of(cib)), () -> {});
      long never = Long.MIN_VALUE;
      var seen =
          watch.first(wanted).completeOnTimeout(never, PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
      if (seen.join() == never) {
        fail(
            "%s does not see %s: %s; %s; %s"
                .formatted(
                    asked.name(),
                    what,
                    watch.latest().map(ResourcePlacementCheck::faults),
                    watch.latest().map(ClusterStatus::failures),
                    watch.latest()));
      }
      return watch.latest().orElseThrow();
    }
  }

  void awaitAllRun(LocalNode asked) throws InterruptedException, AdminException {
    awaitStatus(
        asked, status -> ResourcePlacementCheck.faults(status).isEmpty(), "everything running");
  }

  /** Waits until everything runs and the scheduler plans no action and no fencing. */
  void awaitIdle(LocalNode asked) throws AdminException {
    try (ClusterClient client = client(asked)) {
      Element _ =
          WaitForIdle.until(
              client,
              PATIENCE,
              cib -> ResourcePlacementCheck.faults(ClusterStatus.of(cib)).isEmpty());
    }
  }

  /** The process of a role, as the node's supervisor knows it. */
  ProcessHandle process(LocalNode node, String role) throws AdminException {
    return Optional.ofNullable(processIds(node).get(role))
        .flatMap(ProcessHandle::of)
        .orElseThrow(() -> new AssertionError(node.name() + " has no process for " + role));
  }

  /** The processes of all roles of a node. */
  SortedMap<String, Long> processIds(LocalNode node) throws AdminException {
    SortedMap<String, Long> ids = new TreeMap<>();
    for (Element role : supervisorState(node).children("role")) {
      ids.put(role.attribute("name", ""), Long.parseLong(role.attribute("pid", "0")));
    }
    return ids;
  }

  /** Beside the clusters of other tests, a supervisor can miss the limit of a greeting. */
  private Element supervisorState(LocalNode node) throws AdminException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      try (ClusterClient client = client(node)) {
        return client.supervisorState();
      } catch (AdminException e) {
        if (e.kind() != AdminException.Kind.TIMEOUT || System.nanoTime() > deadline) {
          throw e;
        }
      }
    }
  }

  /** A node's supervisor. */
  ProcessHandle supervisor(LocalNode node) throws AdminException {
    try (ClusterClient client = client(node)) {
      long pid = client.supervisorPid();
      return ProcessHandle.of(pid)
          .orElseThrow(() -> new AssertionError(node.name() + "'s supervisor " + pid + " is gone"));
    }
  }

  /** Waits until the supervisor that {@code launcher} starts answers. */
  ProcessHandle awaitSupervisor(LocalNode node, Process launcher) throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      try {
        return supervisor(node);
      } catch (AdminException e) {
        // A launcher that ends early has failed; otherwise this is the pause between two looks.
        if (launcher.waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() > deadline) {
          throw new AssertionError(node.name() + "'s supervisor does not answer", e);
        }
      }
    }
  }

  /** Waits until the supervisor of a node knows a process for each role. */
  void awaitRoles(LocalNode node) throws InterruptedException, AdminException {
    ProcessHandle supervisor = supervisor(node);
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (processIds(node).containsValue(0L)) {
      try {
        supervisor.onExit().get(50, TimeUnit.MILLISECONDS);
        throw new AssertionError(node.name() + "'s supervisor has ended");
      } catch (TimeoutException e) {
        assertTrue(System.nanoTime() < deadline, "a role of " + node.name() + " has no process");
      } catch (ExecutionException e) {
        throw new AssertionError(e);
      }
    }
  }

  static int run(String... command) throws IOException, InterruptedException {
    return new ProcessBuilder(command).inheritIO().start().waitFor();
  }

  static void signal(ProcessHandle process, String signal)
      throws IOException, InterruptedException {
    int status = run("kill", "-" + signal, Long.toString(process.pid()));
    assertEquals(0, status, "kill -" + signal + " " + process.pid());
  }

  /** Waits until a role of a node has written this into its log. */
  void awaitLog(LocalNode node, String role, String text) throws IOException, InterruptedException {
    awaitText(node.folder().resolve("log").resolve(role + ".log"), text);
  }

  /** Waits until a file has this in it. */
  static void awaitText(Path file, String text) throws IOException, InterruptedException {
    Path folder = Objects.requireNonNull(file.getParent());
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    try (WatchService watch = folder.getFileSystem().newWatchService()) {
      folder.register(watch, StandardWatchEventKinds.ENTRY_MODIFY);
      while (!Files.readString(file).contains(text)) {
        WatchKey key = watch.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (key == null) {
          fail(file + " does not say: " + text);
        }
        key.pollEvents();
        key.reset();
      }
    }
  }

  /** Whether a role of a node has written this into its log. */
  static boolean logSays(LocalNode node, String role, String text) throws IOException {
    return Files.readString(node.folder().resolve("log").resolve(role + ".log")).contains(text);
  }

  AgentLog agentLog() throws IOException {
    return AgentLog.read(layout().agentLog());
  }

  void assertNothingRanTwice() throws IOException {
    assertEquals(List.of(), agentLog().doubleRuns(DemoCib.EVERYWHERE));
  }

  /** Puts a harmless property into the configuration, and returns once that is acknowledged. */
  void setProperty(LocalNode asked, String name, String value) throws AdminException {
    try (ClusterClient client = client(asked)) {
      String id =
          client
              .query("crm_config")
              .descendants()
              .filter(pair -> pair.is("nvpair") && pair.attribute("name", "").equals(name))
              .findFirst()
              .map(Element::id)
              .orElse("test-" + name);
      client.modify(
          "crm_config",
          Element.of("cluster_property_set", "id", "cib-bootstrap-options")
              .plus(Element.of("nvpair", "id", id, "name", name, "value", value)));
    }
  }

  /** Sets such a property while nodes come and go, which leaves a first attempt unanswered. */
  void setPropertySurely(LocalNode asked, String name, String value)
      throws InterruptedException, AdminException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      try {
        setProperty(asked, name, value);
        return;
      } catch (AdminException e) {
        if (System.nanoTime() > deadline) {
          throw e;
        }
        awaitAllRun(asked);
      }
    }
  }

  /** The value of such a property in the CIB of {@code asked}. */
  Optional<String> property(LocalNode asked, String name) throws AdminException {
    try (ClusterClient client = client(asked)) {
      return property(client.query(""), name);
    }
  }

  private static Optional<String> property(Element cib, String name) {
    return cib.descendants()
        .filter(pair -> pair.id().equals("test-" + name))
        .findFirst()
        .flatMap(pair -> pair.attribute("value"));
  }

  /** Waits until the CIB of {@code asked} has such a property; the node may restart meanwhile. */
  void awaitProperty(LocalNode asked, String name, String value) throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    AtomicBoolean seen = new AtomicBoolean();
    while (!seen.get()) {
      if (System.nanoTime() > deadline) {
        fail(asked.name() + " does not see the change of " + name + " to " + value);
      }
      CountDownLatch over = new CountDownLatch(1);
      try (ClusterClient client = client(asked)) {
        client.watchCib(
            cib -> {
              if (property(cib, name).equals(Optional.of(value))) {
                seen.set(true);
                over.countDown();
              }
            },
            over::countDown);
        boolean _ = over.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      } catch (AdminException e) {
        // Nobody answers there yet.
        LockSupport.parkNanos(LOOK_AGAIN.toNanos());
      }
    }
  }

  @Override
  public void close() throws IOException {
    List<String> wrongWords;
    try {
      wrongWords = cluster.wrongWords();
    } finally {
      cluster.close();
    }
    assertEquals(List.of(), wrongWords, "no daemon says what its grammar does not allow");
  }

  static void awaitEnd(ProcessHandle process) {
    process.onExit().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }
}
