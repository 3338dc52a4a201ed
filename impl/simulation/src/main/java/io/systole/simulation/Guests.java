package io.systole.simulation;

import io.systole.kernel.NodeName;
import io.systole.simulation.calls.Incident.Kind;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A guest boots when its machine works, and ends with it. It is safe when the machine's host is.
 */
final class Guests {

  private final World world;
  private final Recorder recorder;
  private final Map<RemoteNode, String> machines = new LinkedHashMap<>();
  private final Set<RemoteNode> powered = new HashSet<>();

  Guests(Layout layout, Cluster cluster, Recorder recorder) {
    this.world = cluster.world();
    this.recorder = recorder;
    layout
        .guests()
        .forEach((name, machine) -> {
          RemoteNode guest = Objects.requireNonNull(cluster.remotes().get(new NodeName(name)));
          machines.put(guest, machine);
          guest.bootOnlyIf(() -> powered.contains(guest));
          world.addGuest(guest.name(), machine);
        });
  }

  /** Lets the power of each guest follow its machine. */
  void follow() {
    machines.forEach((guest, machine) -> {
      if (world.isRunning(machine) && powered.add(guest)) {
        guest.boot();
      } else if (!world.isHeld(machine) && powered.remove(guest)) {
        guest.crash();
        world.crashed(guest.name());
      }
      if (!powered.contains(guest)
          && !world.isSuspected(machine)
          && recorder.holds(Kind.UNFENCED, guest.name().value())) {
        world.fenced(guest.name());
      }
    });
  }
}
