package io.systole.agents;

import java.nio.file.Path;

/**
 * The locations of a node's system services, which resources of the classes {@code lsb}, {@code
 * systemd} and {@code service} manage.
 *
 * @param initScripts the folder of the scripts of System V init
 * @param bus the socket of the system's D-Bus, by which systemd is reached
 * @param units the folder of systemd's runtime units, which a reboot removes; it exists only if
 *     systemd is the machine's init
 */
public record SystemServicePaths(Path initScripts, Path bus, Path units) {

  /** Where distributions keep init scripts. */
  public static final Path INIT_SCRIPTS = Path.of("/etc/init.d");

  /** Where the system's D-Bus listens. Source: D-Bus Specification, "Well-known Message Buses". */
  public static final Path BUS = Path.of("/run/dbus/system_bus_socket");

  /** The folder of runtime units. Source: systemd.unit(5), "Unit File Load Path", sd_booted(3). */
  public static final Path UNITS = Path.of("/run/systemd/system");

  /** Paths that cannot exist, so that no init script and no systemd unit is found. */
  public static final SystemServicePaths NONE =
      new SystemServicePaths(
          Path.of("/dev/null/init.d"), Path.of("/dev/null/bus"), Path.of("/dev/null/units"));
}
