package io.systole.tools.node;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.admin.nodes.FenceDeviceTester;
import io.systole.protocol.fencing.FencingPreview.Level;
import io.systole.protocol.fencing.FencingPreview.Order;
import java.time.Duration;

/** Describes the steps that a fencing operation would take. */
final class FencePlanText {

  private final String target;
  private final ImmutableSortedSet<FenceDeviceTester.Use> broken;

  FencePlanText(String target, ImmutableSortedSet<FenceDeviceTester.Use> broken) {
    this.target = target;
    this.broken = broken;
  }

  ImmutableList<String> lines(ImmutableList<Level> levels) {
    ImmutableList.Builder<String> lines = ImmutableList.builder();
    for (int number = 0; number < levels.size(); number++) {
      Level level = levels.get(number);
      if (levels.size() > 1) {
        lines.add(
            number == 0
                ? "  Level 1, " + devices(level) + ":"
                : "  If that fails, level " + (number + 1) + ", " + devices(level) + ":");
      }
      level.orders().forEach(order -> lines.add("    " + line(order)));
      lines.add(
          level
              .missing()
              .map(device -> "    Then it fails: no node can use " + device + ".")
              .orElseGet(() -> "    This takes at most " + longest(level).toSeconds() + " s."));
    }
    return lines.build();
  }

  private static String devices(Level level) {
    return level.devices().isEmpty() ? "any device" : String.join(" and ", level.devices());
  }

  private static Duration longest(Level level) {
    return level.orders().stream().map(Order::longest).reduce(Duration.ZERO, Duration::plus);
  }

  private String line(Order order) {
    String device = order.attempt().device();
    String verb =
        switch (order.attempt().action()) {
          case OFF -> "turns " + target + " off";
          case ON -> "turns " + target + " on";
          case REBOOT -> "reboots " + target;
        };
    boolean failed = broken.contains(new FenceDeviceTester.Use(order.attempt().peer(), device));
    return order.attempt().peer()
        + " "
        + verb
        + " by "
        + device
        + ", within "
        + order.longest().toSeconds()
        + " s"
        + (order.required() ? "" : " (if this fails, the node stays off and counts as fenced)")
        + (failed ? " (has just FAILED; after that, another node or device is tried)" : "");
  }
}
