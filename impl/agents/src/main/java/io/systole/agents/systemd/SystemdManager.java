package io.systole.agents.systemd;

import java.util.List;
import org.freedesktop.dbus.DBusPath;
import org.freedesktop.dbus.Struct;
import org.freedesktop.dbus.annotations.DBusInterfaceName;
import org.freedesktop.dbus.annotations.DBusMemberName;
import org.freedesktop.dbus.annotations.Position;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.dbus.interfaces.DBusInterface;
import org.freedesktop.dbus.messages.DBusSignal;
import org.freedesktop.dbus.types.UInt32;

/**
 * The D-Bus methods of systemd that Systole calls. The D-Bus library needs this type to be public.
 *
 * <p>Source: org.freedesktop.systemd1(5), "The Manager Object".
 */
@DBusInterfaceName("org.freedesktop.systemd1.Manager")
public interface SystemdManager extends DBusInterface {

  /** Makes systemd send signals. Without a subscriber, systemd sends none. */
  @DBusMemberName("Subscribe")
  void subscribe();

  /** Reads all unit files again. */
  @DBusMemberName("Reload")
  void reload();

  /** Returns the D-Bus object of a unit, even if the unit has no file. */
  @DBusMemberName("LoadUnit")
  DBusPath loadUnit(String name);

  /** Queues a start job and returns its path. {@link JobRemoved} signals its end. */
  @DBusMemberName("StartUnit")
  DBusPath startUnit(String name, String mode);

  /** Queues a stop job and returns its path. {@link JobRemoved} signals its end. */
  @DBusMemberName("StopUnit")
  DBusPath stopUnit(String name, String mode);

  /** Queues a restart job and returns its path. {@link JobRemoved} signals its end. */
  @DBusMemberName("RestartUnit")
  DBusPath restartUnit(String name, String mode);

  /** Lists all unit files, even if their units are not loaded. */
  @DBusMemberName("ListUnitFiles")
  List<UnitFile> listUnitFiles();

  final class UnitFile extends Struct {

    @Position(0)
    public final String path;

    /** The state of the unit file, such as {@code enabled} for a unit that starts at boot. */
    @Position(1)
    public final String state;

    /** Called by the D-Bus library. */
    public UnitFile(String path, String state) {
      this.path = path;
      this.state = state;
    }
  }

  /** A job has ended. */
  final class JobRemoved extends DBusSignal {

    private final String job;
    private final String result;

    /** Called by the D-Bus library with the arguments of the signal. */
    public JobRemoved(String path, UInt32 id, DBusPath job, String unit, String result)
        throws DBusException {
      super(path, id, job, unit, result);
      this.job = job.getPath();
      this.result = result;
    }

    String job() {
      return job;
    }

    String result() {
      return result;
    }
  }
}
