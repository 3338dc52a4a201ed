package io.systole.admin.status;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.io.ByteSource;
import io.systole.admin.AdminException;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.ScriptRunner;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The states of the systemd units that make this machine a node. */
public record UnitStates(ImmutableList<Unit> units) {

  public static final ImmutableList<String> NAMES =
      ImmutableList.of("corosync.service", "systole.service");

  private static final int NO_SUCH_PROGRAM = 127;

  /**
   * One unit, in the terms of systemd.
   *
   * @param activeState such as {@code active} or {@code failed}
   * @param unitFileState such as {@code enabled}; the empty string if the unit is missing
   */
  public record Unit(
      String name, String loadState, String activeState, String subState, String unitFileState) {}

  public static UnitStates ask() throws AdminException {
    ScriptRunner.Result answer =
        NodeShell.local(NodeShell.BRIEF)
            .run(
                "systemctl show --property=Id,LoadState,ActiveState,SubState,UnitFileState "
                    + String.join(" ", NAMES),
                ByteSource.empty());
    if (answer.status() != 0) {
      String reason = answer.err().strip();
      throw answer.status() == NO_SUCH_PROGRAM
          ? unavailable(reason)
          : new AdminException(AdminException.Kind.ERROR, "systemctl has failed: " + reason, "");
    }
    return parse(answer.out());
  }

  public static AdminException unavailable(String reason) {
    return new AdminException(
        AdminException.Kind.UNAVAILABLE,
        "systemd can't be asked: " + reason,
        "Without it: corosync, then 'systole node start'.");
  }

  /** Reads the output of {@code systemctl show}: one paragraph of properties per unit. */
  static UnitStates parse(String output) {
    ImmutableList.Builder<Unit> units = ImmutableList.builder();
    for (String paragraph : Splitter.on("\n\n").trimResults().omitEmptyStrings().split(output)) {
      Map<String, String> values = new TreeMap<>();
      for (String line : paragraph.lines().toList()) {
        List<String> pair = Splitter.on('=').limit(2).splitToList(line);
        values.put(pair.getFirst(), pair.getLast());
      }
      units.add(
          new Unit(
              values.getOrDefault("Id", ""),
              values.getOrDefault("LoadState", ""),
              values.getOrDefault("ActiveState", ""),
              values.getOrDefault("SubState", ""),
              values.getOrDefault("UnitFileState", "")));
    }
    return new UnitStates(units.build());
  }

  public boolean allActive() {
    return units.stream().allMatch(unit -> unit.activeState().equals("active"));
  }
}
