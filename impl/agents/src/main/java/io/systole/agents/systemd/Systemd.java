package io.systole.agents.systemd;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.freedesktop.dbus.DBusPath;
import org.freedesktop.dbus.connections.IDisconnectCallback;
import org.freedesktop.dbus.connections.impl.DBusConnection;
import org.freedesktop.dbus.connections.impl.DBusConnectionBuilder;
import org.freedesktop.dbus.errors.NoReply;
import org.freedesktop.dbus.errors.ServiceUnknown;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.dbus.exceptions.DBusExecutionException;
import org.freedesktop.dbus.interfaces.DBus;
import org.freedesktop.dbus.interfaces.Properties;
import org.freedesktop.dbus.types.Variant;

/**
 * One connection to systemd, for one thread. Calls block until their reply. To end a call early,
 * interrupt the thread.
 */
public final class Systemd implements AutoCloseable {

  private static final String BUS = "org.freedesktop.DBus";
  private static final String NAME = "org.freedesktop.systemd1";
  private static final String OBJECT = "/org/freedesktop/systemd1";
  private static final String UNIT = "org.freedesktop.systemd1.Unit";

  /** The active states of a unit that does not run. */
  public static final ImmutableSet<String> STOPPED = ImmutableSet.of("inactive", "failed");

  private static final String MODE = "replace";

  private final DBusConnection connection;
  private final BooleanSupplier isOver;
  private final SystemdManager manager;
  private final Signals signals;
  private final Optional<String> firstOwner;

  /** Held in a field, since an unreferenced logger is collected and loses its level. */
  private static final Logger LIBRARY = Logger.getLogger("org.freedesktop.dbus");

  static {
    // The D-Bus library would otherwise log a new connection for every operation.
    LIBRARY.setLevel(Level.WARNING);
  }

  /** The kinds of job for a unit. */
  public enum Change {
    START,
    STOP,
    RESTART
  }

  /**
   * The state of a unit at one moment.
   *
   * @param load the load state, such as {@code loaded} or {@code not-found}
   * @param active the active state, such as {@code active} or {@code failed}
   */
  public record State(String load, String active, String description) {}

  /**
   * A D-Bus signal that a unit has changed. Any client of the bus can forge such a signal, so check
   * the sender before you trust it.
   *
   * @param ended whether the unit is stopped and has no job, see {@link #hasEnded}
   */
  public record News(String sender, String path, boolean ended) {}

  private interface Call<T> {
    T get() throws DBusException;
  }

  /** Queues of received D-Bus signals. An empty Optional means that no more signals will come. */
  private static final class Signals implements IDisconnectCallback {

    final BlockingQueue<Optional<SystemdManager.JobRemoved>> ended = new LinkedBlockingQueue<>();
    final BlockingQueue<Optional<String>> changes = new LinkedBlockingQueue<>();
    volatile boolean lost;
    volatile Runnable onLoss = () -> {};

    @Override
    public void disconnectOnError(IOException cause) {
      lost = true;
      onLoss.run();
      endWaits();
    }

    void endWaits() {
      ended.add(Optional.empty());
      changes.add(Optional.empty());
    }

    static <T> T next(BlockingQueue<Optional<T>> queue)
        throws SystemdException, InterruptedException {
      return queue
          .take()
          .orElseThrow(() -> new SystemdException("systemd was lost", new EOFException(), true));
    }
  }

  private Systemd(DBusConnection connection, Signals signals, BooleanSupplier isOver)
      throws DBusException {
    this.signals = signals;
    this.connection = connection;
    this.isOver = isOver;
    this.manager = connection.getRemoteObject(NAME, OBJECT, SystemdManager.class, false);
    this.firstOwner = owner();
  }

  /**
   * Connects to systemd.
   *
   * @param bus the socket of the system's bus
   * @param isOver whether the operation was canceled or has timed out. Each D-Bus call checks this
   *     first, because the library can miss an interrupt and then start a unit too late
   * @throws SystemdException if the bus cannot be reached
   */
  public static Systemd connect(Path bus, BooleanSupplier isOver) throws SystemdException {
    if (!Files.exists(bus)) {
      // Fail at once. The D-Bus library would wait until the socket exists.
      throw new SystemdException("no D-Bus: there is no socket " + bus);
    }
    try {
      Signals signals = new Signals();
      DBusConnection connection =
          DBusConnectionBuilder.forAddress("unix:path=" + bus)
              .withShared(false)
              .withDisconnectCallback(signals)
              .build();
      return new Systemd(connection, signals, isOver);
    } catch (DBusException | RuntimeException e) {
      throw new SystemdException(
          "can't connect to D-Bus at " + bus + ": " + e.getMessage(), e, true);
    }
  }

  public State state(String unit) throws SystemdException {
    return ask(
        "ask for the state of " + unit,
        () -> {
          Map<String, ?> all = properties(unit).GetAll(UNIT);
          return new State(
              text(all, "LoadState"), text(all, "ActiveState"), text(all, "Description"));
        });
  }

  /** Subscribes to the signals of jobs and units, for {@link #change} and {@link #awaitChange}. */
  public void subscribe() throws SystemdException {
    ask(
        "subscribe to systemd's signals",
        () -> {
          // A restarted systemd has another unique name, so its signals would not arrive here.
          connection.addSigHandler(
              DBus.NameOwnerChanged.class,
              signal -> {
                if (BUS.equals(signal.getSource()) && NAME.equals(signal.name)) {
                  signals.endWaits();
                }
              });
          // Any client of the bus may send signals, so accept only those from systemd's bus name.
          String systemd = requireOwner();
          connection.addSigHandler(
              SystemdManager.JobRemoved.class,
              systemd,
              signal -> signals.ended.add(Optional.of(signal)));
          connection.addSigHandler(
              Properties.PropertiesChanged.class,
              systemd,
              signal -> signals.changes.add(Optional.of(signal.getPath())));
          manager.subscribe();
          return true;
        });
  }

  /**
   * Reports each state change of any unit, on another thread. The caller need not call {@link
   * #subscribe}. Signals from all senders are reported: a filter on systemd's bus name would break
   * when {@code systemctl daemon-reexec} changes that name.
   *
   * @param lost runs when the connection to D-Bus is lost
   */
  public void listen(Consumer<News> changed, Runnable lost) throws SystemdException {
    signals.onLoss = lost;
    ask(
        "subscribe to systemd's signals",
        () -> {
          connection.addSigHandler(
              Properties.PropertiesChanged.class,
              signal -> {
                Map<String, ?> all = signal.getPropertiesChanged();
                if (signal.getInterfaceName().equals(UNIT) && all.containsKey("ActiveState")) {
                  changed.accept(new News(signal.getSource(), signal.getPath(), hasEnded(all)));
                }
              });
          manager.subscribe();
          return true;
        });
  }

  /** Whether a signal came from systemd. */
  public boolean hasSent(News news) throws SystemdException {
    return ask("find systemd on the bus", () -> requireOwner().equals(news.sender()));
  }

  /** The D-Bus object path by which signals name a unit. */
  public String path(String unit) throws SystemdException {
    return ask("find " + unit, () -> manager.loadUnit(unit).getPath());
  }

  /** Whether a unit is stopped and has no job. A restarting unit has a job. */
  public boolean hasEnded(String unit) throws SystemdException {
    return ask("ask for the state of " + unit, () -> hasEnded(properties(unit).GetAll(UNIT)));
  }

  private static boolean hasEnded(Map<String, ?> properties) {
    boolean hasJob =
        properties.get("Job") instanceof Variant<?> job
            && job.getValue() instanceof Object[] parts
            && parts[0] instanceof Number id
            && id.longValue() != 0;
    return !hasJob && STOPPED.contains(text(properties, "ActiveState"));
  }

  /** The unique name of systemd on the bus, or empty if systemd is not there. */
  private Optional<String> owner() {
    try {
      return Optional.of(connection.getDBusOwnerName(NAME));
    } catch (DBusExecutionException _) {
      return Optional.empty();
    }
  }

  private String requireOwner() {
    return owner().orElseThrow(() -> new ServiceUnknown("systemd is not on the bus"));
  }

  /**
   * Whether systemd was absent from the bus at any time of this connection. The library drops the
   * name of the bus's error for that case. But the bus never gives a unique name twice.
   */
  private boolean wasAbsent() {
    return firstOwner.isEmpty() || !firstOwner.equals(owner());
  }

  /**
   * Starts, stops or restarts a unit and waits until the job has ended.
   *
   * @return the result of the job; {@code done} means success
   */
  public String change(String unit, Change change) throws SystemdException, InterruptedException {
    DBusPath job =
        ask(
            "change " + unit,
            () ->
                switch (change) {
                  case START -> manager.startUnit(unit, MODE);
                  case STOP -> manager.stopUnit(unit, MODE);
                  case RESTART -> manager.restartUnit(unit, MODE);
                });
    while (true) {
      SystemdManager.JobRemoved removed = Signals.next(signals.ended);
      if (removed.job().equals(job.getPath())) {
        return removed.result();
      }
    }
  }

  /** Waits for a change of a unit. A change since the last call counts too. */
  public void awaitChange(String unit) throws SystemdException, InterruptedException {
    String path = path(unit);
    while (!Signals.next(signals.changes).equals(path)) {
      // The signal was about another unit.
    }
  }

  /** The names of all units that have a file. */
  public ImmutableSortedSet<String> unitFiles() throws SystemdException {
    return ask(
        "list the units",
        () ->
            manager.listUnitFiles().stream()
                .map(file -> file.path.substring(file.path.lastIndexOf('/') + 1))
                .collect(ImmutableSortedSet.toImmutableSortedSet(Comparator.naturalOrder())));
  }

  /** Makes systemd read its unit files again. */
  public void reload() throws SystemdException {
    ask(
        "have systemd read its units again",
        () -> {
          manager.reload();
          return true;
        });
  }

  @Override
  public void close() {
    connection.disconnect();
  }

  private Properties properties(String unit) throws DBusException {
    return connection.getRemoteObject(
        NAME, manager.loadUnit(unit).getPath(), Properties.class, false);
  }

  private static String text(Map<String, ?> properties, String name) {
    Object value = properties.get(name);
    return value instanceof Variant<?> variant ? String.valueOf(variant.getValue()) : "";
  }

  private <T> T ask(String what, Call<T> call) throws SystemdException {
    if (isOver.getAsBoolean()) {
      throw new SystemdException("there was no time left to " + what);
    }
    try {
      return call.get();
    } catch (DBusException | RuntimeException e) {
      boolean away =
          signals.lost || !connection.isConnected() || e instanceof NoReply || wasAbsent();
      throw new SystemdException("can't " + what + ": " + e.getMessage(), e, away);
    }
  }
}
