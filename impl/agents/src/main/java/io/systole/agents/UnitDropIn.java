package io.systole.agents;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A systemd drop-in file, which overrides a unit's settings while the cluster runs the unit.
 *
 * @param units the folder of systemd's runtime units, which a reboot empties
 */
record UnitDropIn(Path units) {

  /** Systole's own systemd units, on a cluster node and on a remote node. */
  static final ImmutableList<String> MANAGERS =
      ImmutableList.of("systole.service", "systole-remote.service");

  /**
   * Makes systemd stop the cluster's units before the resource's unit, so that at a shutdown the
   * cluster itself stops the resource. Pacemaker's units are listed for machines that are taken
   * over from Pacemaker.
   */
  private static final String ORDER =
      "Before=" + String.join(" ", MANAGERS) + " pacemaker.service pacemaker_remote.service\n";

  Path file(String unit) {
    return folder(unit).resolve("50-systole.conf");
  }

  private Path folder(String unit) {
    return units.resolve(unit + ".d");
  }

  /**
   * Writes the drop-in file. The caller must then reload systemd.
   *
   * @param ordered true to make a shutdown stop Systole before {@code unit}. As a side effect,
   *     systemd delays any start or stop of {@code unit} while Systole is stopping
   */
  void write(String unit, boolean ordered) throws IOException {
    String text = "[Unit]\nDescription=" + unit + ", run by the cluster\n" + (ordered ? ORDER : "");
    if (new UnitName(unit).isService()) {
      text += "\n[Service]\nRestart=no\n";
    }
    Path file = file(unit);
    Files.createDirectories(folder(unit));
    Path draft = file.resolveSibling("50-systole.new");
    Files.writeString(draft, text);
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Removes the drop-in file. The caller must then reload systemd. */
  void remove(String unit) throws IOException {
    Files.deleteIfExists(file(unit));
    try {
      Files.deleteIfExists(folder(unit));
    } catch (DirectoryNotEmptyException e) {
      // Leave the folder in place, because other programs keep their drop-in files there too.
    }
  }
}
