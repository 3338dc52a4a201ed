package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.util.Comparator;
import java.util.Optional;

/**
 * Lets a node fence itself when it is the only member. If the node has peers, a peer runs the
 * fencing instead. The peer keeps its power, and so can report the result to the cluster.
 *
 * <p>Source: Pacemaker Explained, chapter "Fencing", "Fencing and Quorum".
 */
public final class SelfFencing {

  private SelfFencing() {}

  /**
   * The action that one device runs.
   *
   * @param terms how long the action may take
   */
  public record Use(FenceDevice device, Aim aim, ActionTerms terms) {}

  /** Whether the request is to fence this node, and no other fencer could do it. */
  public static boolean isWanted(FencingState state, FenceRequest request) {
    return stopsThisNode(state, request)
        && state.surroundings().view().filter(view -> isAlone(view, state.self())).isPresent();
  }

  static boolean stopsThisNode(FencingState state, FenceRequest request) {
    return request.aim().target().equals(state.self())
        && !request.aim().action().byTargetItself()
        && !request.isConfirmed();
  }

  private static boolean isAlone(View view, NodeName self) {
    return view.members().size() == 1 && view.members().contains(self);
  }

  /**
   * The device actions that may turn this node off, in the order in which they are tried. A level
   * with several devices uses {@code off} instead of a reboot, because this node could not turn the
   * devices on again once it has no power.
   */
  public static ImmutableList<Use> plan(FencingState state, FenceRequest request) {
    FencingConfiguration configuration = state.configuration();
    Aim aim = request.aim();
    ImmutableList.Builder<Use> plan = ImmutableList.builder();
    for (FencingLevel level : configuration.levels(aim.target())) {
      boolean together = level.devices().size() > 1;
      for (FenceDevice device : devices(configuration, level, aim.target())) {
        boolean reboots =
            aim.action() == FencingAction.REBOOT
                && !together
                && device.actions().containsKey(FencingAction.REBOOT);
        FencingAction action = reboots ? FencingAction.REBOOT : FencingAction.OFF;
        ActionTerms terms = device.actions().get(action);
        if (terms != null) {
          plan.add(
              new Use(
                  device,
                  new Aim(aim.target(), action),
                  terms.within(Optional.of(request.timeout()))));
        }
      }
    }
    return plan.build();
  }

  private static ImmutableList<FenceDevice> devices(
      FencingConfiguration configuration, FencingLevel level, NodeName self) {
    if (!level.isAnyDevice()) {
      return level.devices().stream()
          .map(configuration::device)
          .flatMap(Optional::stream)
          .collect(ImmutableList.toImmutableList());
    }
    return configuration.devices().values().stream()
        .filter(device -> device.hosts().include(self) || device.hosts().mustAsk())
        .sorted(Comparator.comparingInt(FenceDevice::priority).reversed())
        .collect(ImmutableList.toImmutableList());
  }
}
