package io.systole.daemons.runtime;

import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.ipc.AsyncClient;
import io.systole.ipc.ClientListener;
import io.systole.ipc.IpcException;
import io.systole.kernel.Trace;
import io.systole.node.BuildIds;
import io.systole.node.config.ConfigurationException;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.Disk;
import io.systole.node.disk.LocalDisk;
import io.systole.testing.roles.NodeSettings;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The surroundings of a role on a {@link ManualLoop}. The test plays all other roles. */
public final class ManualNode implements RoleContext, Platform {

  /** The {@code <engine>} of a node with a {@code corosync.conf} in its folder. */
  public static final String COROSYNC = "<engine type='corosync' corosync-conf='corosync.conf'/>";

  private final CurrentConfiguration configuration;
  private final ManualLoop driver = new ManualLoop();
  private final EventLoop loop = new EventLoop("test", driver, this::fatal);
  private final Logger log = Logger.getAnonymousLogger();
  private final List<String> logged = new CopyOnWriteArrayList<>();
  private final Map<String, PlayedRole> roles = new ConcurrentHashMap<>();
  private Function<String, Worker> workers = name -> new LinuxPlatform(this).worker(name);
  private Optional<Supplier<ClusterEngine>> engines = Optional.empty();

  /** Makes the node {@code n1}, whose {@code systole.xml} has this content. */
  public ManualNode(Path folder, String content) throws IOException, ConfigurationException {
    configuration = new CurrentConfiguration(NodeSettings.write(folder, "n1", content));
    Files.createDirectories(configuration().run());
    log.setUseParentHandlers(false);
    log.addHandler(new Lines());
  }

  /** The section of {@code corosync.conf} with the nodes {@code nFIRST} to {@code nLAST}. */
  public static String nodelist(int first, int last) {
    return IntStream.rangeClosed(first, last)
        .mapToObj(i -> "node {\nnodeid: %d\nname: n%d\n}\n".formatted(i, i))
        .collect(Collectors.joining("", "nodelist {\n", "}\n"));
  }

  /** Replaces the threads of later workers, by their names. */
  public void useWorkers(Function<String, Worker> byName) {
    workers = byName;
  }

  void useEngines(Supplier<ClusterEngine> opened) {
    engines = Optional.of(opened);
  }

  public ManualLoop driver() {
    return driver;
  }

  /** The lines of the log that have this text, each with its level first. */
  public List<String> logged(String text) {
    return logged.stream().filter(line -> line.contains(text)).toList();
  }

  /** Another role of the node. */
  public PlayedRole played(String role) {
    return roles.computeIfAbsent(role, _ -> new PlayedRole());
  }

  /** Sends a request to a role, and handles the events that follow at once. */
  public PlayedRequest ask(Role role, Element body) {
    PlayedRequest request = new PlayedRequest(body);
    loop.post("request", () -> role.requested(request));
    driver.settle();
    return request;
  }

  @Override
  public String role() {
    return "test";
  }

  @Override
  public NodeConfiguration configuration() {
    return configuration.get();
  }

  @Override
  public void onEngineChange(Runnable handler) {
    configuration.onChange(() -> loop.post("list of nodes", handler));
  }

  @Override
  public void rereadEngine() {
    configuration.reread();
  }

  @Override
  public EventLoop loop() {
    return loop;
  }

  @Override
  public Logger log() {
    return log;
  }

  @Override
  public String build() {
    return BuildIds.installed();
  }

  @Override
  public long incarnation() {
    return 1;
  }

  @Override
  public Optional<Path> image() {
    return Optional.empty();
  }

  @Override
  public ClusterEngine openEngine() throws EngineException {
    return engines.orElseThrow(() -> new EngineException("the test has no engine")).get();
  }

  @Override
  public void fatal(Throwable cause) {
    logged.add("FATAL " + cause);
    throw new AssertionError(cause);
  }

  @Override
  public Platform platform() {
    return this;
  }

  @Override
  public long nowMillis() {
    return driver.nowMillis();
  }

  @Override
  public Duration elapsed() {
    return Duration.ofMillis(driver.nowMillis());
  }

  @Override
  public long draw(long bound) {
    return 0;
  }

  @Override
  public int processors() {
    return 1;
  }

  @Override
  public String runId() {
    return BootId.of(AgentRunnerFactory.memory(this), log);
  }

  @Override
  public Disk disk() {
    return new LocalDisk();
  }

  @Override
  public AgentPrograms agents() {
    return new LocalAgentPrograms(this);
  }

  @Override
  public void aside(String name, Runnable work) {
    driver.aside(work);
  }

  @Override
  public Worker worker(String name) {
    return workers.apply(name);
  }

  @Override
  public AsyncClient connect(String role, ClientListener listener) throws IpcException {
    return played(role).connect(listener);
  }

  @Override
  public DatagramTransport datagrams(String host, int port, Consumer<byte[]> receiver)
      throws IOException {
    throw new IOException("this node has no network");
  }

  @Override
  public byte[] secret(int length) {
    return new byte[length];
  }

  @Override
  public Trace trace(String machine) {
    return Trace.NONE;
  }

  private final class Lines extends Handler {

    @Override
    public void publish(LogRecord record) {
      logged.add(record.getLevel() + " " + new SimpleFormatter().formatMessage(record));
    }

    @Override
    public void flush() {
      // Nothing is held back.
    }

    @Override
    public void close() {
      // It holds no resource.
    }
  }
}
