package io.systole.simulation;

import com.google.common.collect.ImmutableSet;
import io.systole.kernel.NodeName;
import io.systole.protocol.fencing.FencingAction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The outlets of all machines, and the people who switch a machine on again. */
final class PowerSupply {

  private final Cluster cluster;
  private final Map<NodeName, Computer> machines = new TreeMap<>();
  private final Set<String> outletsOff = new TreeSet<>();
  private ImmutableSet<NodeName> keptOff = ImmutableSet.of();
  private boolean attended;

  PowerSupply(Cluster cluster) {
    this.cluster = cluster;
  }

  void plugIn(Computer machine) {
    machines.put(machine.name(), machine);
  }

  /** From now on, these machines and no others stay down once they are down. */
  void keepOff(Set<NodeName> names) {
    keptOff = ImmutableSet.copyOf(names);
  }

  /** Boots a machine that is down, if it has power. */
  void powerOn(Computer machine) {
    if (!machine.isUp() && hasPower(machine) && !keptOff.contains(machine.name())) {
      cluster.story().told(machine.name() + " boots");
      machine.boot();
    }
  }

  /** Ends a machine as if its cable were pulled. Somebody starts it again later. */
  void crash(Computer machine) {
    machine.crash();
    cluster.world().crashed(machine.name());
    later(15, 60, () -> powerOn(machine));
  }

  /** The watchdog has run out. A machine that has crashed before stays down, but is safe now. */
  void reset(Computer machine) {
    if (machine.isUp()) {
      cluster.story().told("the watchdog resets " + machine.name());
      machine.crash();
      later(3, 12, () -> powerOn(machine));
    }
    cluster.world().fenced(machine.name());
  }

  /** Turns the outlet off or on by which {@code device} feeds a machine, or off and on again. */
  void turn(NodeName name, String device, FencingAction action) {
    if (device.equals(SimulatedCib.STORAGE_SWITCH)) {
      cluster.world().unfenced(name); // it is in no level, so it is only ever turned on
      return;
    }
    Computer machine = Objects.requireNonNull(machines.get(name));
    List<String> outlets =
        device.equals(SimulatedCib.board(name)) || device.equals(LayoutCib.SWITCH)
            ? SimulatedCib.devices(name)
            : List.of(device);
    if (action != FencingAction.ON) {
      outletsOff.addAll(outlets);
      if (!hasPower(machine)) {
        losePower(machine);
      }
    }
    if (action != FencingAction.OFF) {
      outletsOff.removeAll(outlets);
      later(3, 12, () -> powerOn(machine));
    }
  }

  /** Whether a device reports "off". The only device of a machine also notices that it is down. */
  boolean isOff(String device) {
    return outletsOff.contains(device)
        || machines.values().stream()
            .anyMatch(machine ->
                !machine.isUp() && SimulatedCib.devices(machine.name()).equals(List.of(device)));
  }

  /** Whether a device gives no answer to orders. */
  boolean isSilent(String device) {
    return machines.values().stream()
        .filter(machine -> SimulatedCib.devices(machine.name()).contains(device))
        .anyMatch(machine -> machine.health().suffers(Sickness.DEVICES_SILENT));
  }

  /** From now on an administrator switches on each machine that fencing leaves off. */
  void attend() {
    attended = true;
  }

  /** An administrator switches the machine on soon. A node that has left is restarted. */
  void restoreSoon(Computer machine) {
    later(
        1,
        10,
        () -> {
          if (machine instanceof SimNode node && node.isUp() && node.hasLeft()) {
            node.crash();
          }
          restore(machine);
        });
  }

  /** An administrator switches the machine on. */
  void restore(Computer machine) {
    if (!hasPower(machine)) {
      outletsOff.removeAll(SimulatedCib.devices(machine.name()));
    }
    powerOn(machine);
  }

  private void losePower(Computer machine) {
    if (machine.isUp()) {
      machine.crash();
    }
    cluster.world().fenced(machine.name());
    // Nobody switches a node on that the cluster has left off for its hanging agents.
    if (attended && !machine.health().has(Sickness.AGENTS_HANG)) {
      later(3, 12, () -> restore(machine));
    }
  }

  private boolean hasPower(Computer machine) {
    return !outletsOff.containsAll(SimulatedCib.devices(machine.name()));
  }

  private void later(int leastSeconds, int mostSeconds, Runnable action) {
    Duration span = cluster.draws(RandomStream.POWER).seconds(leastSeconds, mostSeconds);
    cluster.network().time().after(span, action);
  }
}
