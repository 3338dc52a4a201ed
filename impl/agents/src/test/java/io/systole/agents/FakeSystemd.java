package io.systole.agents;

import io.systole.agents.systemd.SystemdManager;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.freedesktop.dbus.DBusPath;
import org.freedesktop.dbus.Struct;
import org.freedesktop.dbus.annotations.Position;
import org.freedesktop.dbus.connections.impl.DBusConnection;
import org.freedesktop.dbus.connections.impl.DBusConnectionBuilder;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.dbus.exceptions.DBusExecutionException;
import org.freedesktop.dbus.interfaces.Properties;
import org.freedesktop.dbus.types.UInt32;
import org.freedesktop.dbus.types.Variant;

/** systemd's manager object with units that do as a test wants, on a bus of its own. */
final class FakeSystemd implements SystemdManager, AutoCloseable {

  private static final String NAME = "org.freedesktop.systemd1";
  private static final String OBJECT = "/org/freedesktop/systemd1";

  /** The received calls, in order, such as {@code start web.service}. */
  final List<String> calls = new CopyOnWriteArrayList<>();

  /** Whether a reload takes systemd's name off the bus, between two calls of one operation. */
  volatile boolean leavesAtReload;

  private final Path units;
  private final Path socket;
  private final Process bus;
  private volatile DBusConnection connection;
  private final Map<String, Unit> known = new ConcurrentHashMap<>();
  private final AtomicLong jobs = new AtomicLong();

  /**
   * @param socket of the bus
   * @param units the folder whose drop-ins it notes when it reloads
   * @param running the units that are active from the beginning
   */
  FakeSystemd(Path socket, Path units, String... running) throws DBusException, IOException {
    this.units = units;
    this.socket = socket;
    Path configuration = socket.resolveSibling("bus.conf");
    Files.writeString(configuration, configuration(socket));
    this.bus =
        new ProcessBuilder(
                "dbus-daemon", "--config-file=" + configuration, "--nofork", "--print-address")
            .redirectError(socket.resolveSibling("bus.log").toFile())
            .start();
    // It prints its address when it listens.
    if (bus.inputReader().readLine() == null) {
      throw new IOException("dbus-daemon ended at once");
    }
    connect();
    for (String name : running) {
      unit(name).is("active");
    }
    connection.requestBusName(NAME);
  }

  private void connect() throws DBusException {
    connection = DBusConnectionBuilder.forAddress("unix:path=" + socket).withShared(false).build();
    connection.exportObject(this);
    for (Unit unit : known.values()) {
      connection.exportObject(unit);
    }
  }

  /** The first half of {@code systemctl daemon-reexec}. The bus and the jobs go on. */
  void leaveBus() throws DBusException, IOException {
    connection.releaseBusName(NAME);
    connection.close();
  }

  /** The second half, after which systemd has another unique name on the bus. */
  void returnToBus() throws DBusException {
    connect();
    connection.requestBusName(NAME);
  }

  /** A bus without services that it could start. */
  private static String configuration(Path socket) {
    return """
    <!DOCTYPE busconfig PUBLIC "-//freedesktop//DTD D-Bus Bus Configuration 1.0//EN"
     "http://www.freedesktop.org/standards/dbus/1.0/busconfig.dtd">
    <busconfig>
      <listen>unix:path=%s</listen>
      <auth>EXTERNAL</auth>
      <policy context="default">
        <allow send_destination="*" eavesdrop="true"/>
        <allow eavesdrop="true"/>
        <allow own="*"/>
      </policy>
    </busconfig>
    """
        .formatted(socket);
  }

  /** The property Job of a unit. */
  public static final class Job extends Struct {
    @Position(0)
    public final UInt32 id;

    @Position(1)
    public final DBusPath path = new DBusPath("/");

    Job(int id) {
      this.id = new UInt32(id);
    }
  }

  /** One unit. */
  final class Unit implements Properties {

    private final String name;
    private volatile String load = "not-found";
    private volatile String active = "inactive";

    /** How its jobs end, and in which state it is then; empty for the state that was wanted. */
    volatile String result = "done";

    volatile String ends = "";

    /** Its jobs end when this is open. */
    volatile CountDownLatch gate = new CountDownLatch(0);

    private Unit(String name) {
      this.name = name;
    }

    Unit is(String newActive) throws DBusException {
      return is(newActive, 0);
    }

    /** Announces a state, and the number of the unit's job; 0 for none. */
    Unit is(String newActive, int job) throws DBusException {
      load = "loaded";
      active = newActive;
      connection.sendMessage(
          new PropertiesChanged(
              getObjectPath(),
              "org.freedesktop.systemd1.Unit",
              Map.of(
                  "ActiveState",
                  new Variant<>(newActive),
                  "Job",
                  new Variant<>(new Job(job), "(uo)")),
              List.of()));
      return this;
    }

    @Override
    public String getObjectPath() {
      return OBJECT + "/unit/" + name.replaceAll("[^A-Za-z0-9]", "_");
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // the library declares it so
    public <A> A Get(String type, String property) {
      throw new UnsupportedOperationException(property);
    }

    @Override
    public <A> void Set(String type, String property, A value) {
      throw new UnsupportedOperationException(property);
    }

    @Override
    public Map<String, Variant<?>> GetAll(String type) {
      Map<String, Variant<?>> all = new LinkedHashMap<>();
      all.put("LoadState", new Variant<>(load));
      all.put("ActiveState", new Variant<>(active));
      all.put("Description", new Variant<>("the unit " + name));
      return all;
    }
  }

  Unit unit(String name) throws DBusException {
    Unit unit = known.get(name);
    if (unit == null) {
      unit = new Unit(name);
      known.put(name, unit);
      connection.exportObject(unit);
    }
    return unit;
  }

  @Override
  public String getObjectPath() {
    return OBJECT;
  }

  @Override
  public void subscribe() {
    calls.add("subscribe");
  }

  @Override
  public void reload() {
    calls.add("reload with " + (Files.exists(units.resolve("web.service.d")) ? "drop-in" : "none"));
    if (leavesAtReload) {
      try {
        connection.releaseBusName(NAME);
      } catch (DBusException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  @Override
  public List<UnitFile> listUnitFiles() {
    return known.keySet().stream()
        .map(name -> new UnitFile("/lib/systemd/system/" + name, "disabled"))
        .toList();
  }

  @Override
  public DBusPath loadUnit(String name) {
    try {
      return new DBusPath(unit(name).getObjectPath());
    } catch (DBusException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public DBusPath startUnit(String name, String mode) {
    return job("start", name, "activating", "active");
  }

  @Override
  public DBusPath stopUnit(String name, String mode) {
    return job("stop", name, "deactivating", "inactive");
  }

  @Override
  public DBusPath restartUnit(String name, String mode) {
    return job("restart", name, "activating", "active");
  }

  /** A job whose gate is open ends before its caller knows that it began. */
  private DBusPath job(String verb, String name, String during, String after) {
    if (name.startsWith("refused")) {
      throw new DBusExecutionException("the unit may not be changed");
    }
    // A test that has seen the call expects the state.
    try {
      unit(name).is(during);
    } catch (DBusException e) {
      throw new IllegalStateException(e);
    }
    calls.add(verb + " " + name);
    long id = jobs.incrementAndGet();
    DBusPath job = new DBusPath(OBJECT + "/job/" + id);
    Runnable work =
        () -> {
          try {
            Unit unit = unit(name);
            unit.gate.await();
            unit.is(unit.ends.isEmpty() ? after : unit.ends);
            connection.sendMessage(new JobRemoved(OBJECT, new UInt32(id), job, name, unit.result));
          } catch (DBusException | InterruptedException e) {
            throw new IllegalStateException(e);
          }
        };
    if (known.containsKey(name) && known.get(name).gate.getCount() == 0) {
      work.run();
    } else {
      Thread.ofVirtual().start(work);
    }
    return job;
  }

  /** Ends the bus, and with it the connection. Its socket stays, as under systemd. */
  void killBus() {
    var _ = bus.destroyForcibly().onExit().join();
  }

  @Override
  public void close() throws IOException {
    known.values().forEach(unit -> unit.gate.countDown());
    connection.close();
    bus.destroy();
    var _ = bus.onExit().join();
  }
}
