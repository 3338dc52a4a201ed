package io.systole.daemons.health;

import io.systole.daemons.runtime.ConnectionToRole;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcException;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.EventJournal;
import io.systole.posix.PrivateFiles;
import io.systole.posix.Threads;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Checks the machine's health periodically. For each symptom it sets two node attributes: a color
 * (yellow or red) and a reason. A healthy node has no such attributes. The cluster option {@code
 * node-health-strategy} decides the consequences. Only the owning role's event loop may use this.
 */
public final class NodeHealth implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final String ATTRIBUTES = "attributes";
  private static final String HEALTHY = "green";

  /** The name of the log folder's check. Its worst color is yellow: resources need no log. */
  private static final String LOGS = "logs";

  private final RoleContext context;
  private final Map<String, RepeatedHealthCheck> checks = new TreeMap<>();
  private final Map<String, Optional<Symptom>> published = new TreeMap<>();
  private final Executor threads = Threads.pool("health", 1);
  private final Map<String, String> recordedColors = new TreeMap<>();
  private final EventJournal journal;
  private final Link listener = new Link();
  private Optional<ConnectionToRole> link = Optional.empty();

  private NodeHealth(RoleContext context) {
    this.context = context;
    this.journal = context.platform().journal("health");
  }

  /** Starts the checks after one interval, so that they do not slow the start of the node. */
  public static NodeHealth watch(RoleContext context) {
    NodeHealth health = new NodeHealth(context);
    var _ = context.loop().every(INTERVAL, "health", health::look);
    return health;
  }

  @Override
  public void close() {
    link.ifPresent(ConnectionToRole::close);
    journal.close();
  }

  private void begin() {
    ClockJumps clock = new ClockJumps();
    add("disk", () -> LinuxHealthChecks.disk(context.configuration().state().resolve("health")));
    add(
        LOGS,
        () ->
            LinuxHealthChecks.disk(
                PrivateFiles.folder(context.configuration().log()).resolve(".systole-health")));
    add("users", LinuxHealthChecks::users);
    add("systemd", LinuxHealthChecks::systemd);
    add("memory", () -> LinuxHealthChecks.memory(Files.readString(Path.of("/proc/meminfo"))));
    add(
        "clock",
        () ->
            clock.at(System.currentTimeMillis(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime())));
    link = Optional.of(ConnectionToRole.open(context, ATTRIBUTES, listener));
  }

  private void add(String name, RepeatedHealthCheck.Examination examination) {
    checks.put(name, new RepeatedHealthCheck(examination, threads));
  }

  private void look() {
    if (link.isEmpty()) {
      begin();
    }
    checks.forEach((name, check) ->
        publish(
            name,
            name.equals(LOGS)
                ? check.look().flatMap(found -> Symptom.yellow(found.reason()))
                : check.look()));
  }

  /**
   * Sends a check's attributes. A lasting symptom is sent again each time, since the cluster
   * deletes the attributes of a node that it has lost.
   */
  private void publish(String name, Optional<Symptom> symptom) {
    record(name, symptom);
    ConnectionToRole attributes = link.orElseThrow();
    if (!attributes.isConnected()) {
      return;
    }
    boolean isNew = !symptom.equals(published.put(name, symptom));
    if (isNew || symptom.isPresent()) {
      attributes.request(update("#health-systole-" + name, symptom.map(Symptom::color)), listener);
      attributes.request(update("health-reason-" + name, symptom.map(Symptom::reason)), listener);
    }
    if (isNew && symptom.isPresent()) {
      context
          .log()
          .warning(
              "health of " + name + " is " + symptom.get().color() + ": " + symptom.get().reason());
    }
  }

  private void record(String name, Optional<Symptom> symptom) {
    String color = symptom.map(Symptom::color).orElse(HEALTHY);
    if (!color.equals(recordedColors.getOrDefault(name, HEALTHY))) {
      recordedColors.put(name, color);
      journal.record(
          new ClusterEvent.HealthChanged(name, color, symptom.map(Symptom::reason).orElse("")));
    }
  }

  private Element update(String name, Optional<String> value) {
    return Element.builder("update")
        .attribute("node", context.node().value())
        .attribute("name", name)
        .attribute("value", value)
        .build();
  }

  /** Makes the next check resend all attributes after a reconnect or a failed update. */
  private final class Link implements ConnectionToRole.Listener, ConnectionToRole.ReplyHandler {

    @Override
    public void connected() {
      published.clear();
    }

    @Override
    public void failed(IpcException reason) {
      published.clear();
    }

    @Override
    public void replied(Element answer) {
      // A successful update needs no further action.
    }

    @Override
    public void event(Element body) {
      // Never called: the attribute manager sends events only to subscribers.
    }

    @Override
    public void disconnected(IpcException reason) {
      // The connection to the attribute manager is reopened automatically.
    }
  }
}
