package io.systole.daemons.fencer;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.agents.AgentResult;
import io.systole.agents.FenceAction;
import io.systole.agents.PowerStatus;
import io.systole.kernel.NodeName;
import io.systole.protocol.evidence.DevicesProvingPowerOff;
import io.systole.protocol.fencing.AgentAbilities;
import io.systole.protocol.fencing.FenceDevice;
import io.systole.protocol.fencing.FencingState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Logger;

/**
 * Asks a node's fence devices, one at a time, whether the node is off. Only the fencer's event loop
 * may use this.
 */
record PowerQueries(
    FenceAgentCalls agents,
    Supplier<FencingState> fencing,
    Supplier<AgentAbilities> abilities,
    Logger log) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * @param answer receives the ids of the devices that show that the node is off; may be empty
   */
  void ask(NodeName node, Consumer<List<String>> answer) {
    askAny(DevicesProvingPowerOff.witnesses(fencing.get().configuration(), node), node, answer);
  }

  private void askAny(
      List<ImmutableList<FenceDevice>> sets, NodeName node, Consumer<List<String>> answer) {
    if (sets.isEmpty()) {
      answer.accept(List.of());
      return;
    }
    askAll(
        sets.getFirst(),
        node,
        () -> answer.accept(sets.getFirst().stream().map(FenceDevice::id).toList()),
        () -> askAny(sets.subList(1, sets.size()), node, answer));
  }

  private void askAll(List<FenceDevice> devices, NodeName node, Runnable off, Runnable otherwise) {
    if (devices.isEmpty()) {
      off.run();
      return;
    }
    FenceDevice device = devices.getFirst();
    Runnable rest = () -> askAll(devices.subList(1, devices.size()), node, off, otherwise);
    Runnable status =
        () ->
            agents.test(
                device,
                new FenceAgentCalls.Test(FenceAction.STATUS, Optional.of(node), TIMEOUT),
                result -> (isOff(device, result) ? rest : otherwise).run());
    if (hasStatus(device) && !isFencing(device)) {
      agents.canFence(device, node, capable -> (capable ? status : otherwise).run());
    } else {
      otherwise.run();
    }
  }

  private boolean hasStatus(FenceDevice device) {
    return abilities
        .get()
        .actions()
        .getOrDefault(device.agent(), ImmutableSortedSet.of())
        .contains("status");
  }

  /** Whether the device is busy with a fencing. Some devices allow only one session. */
  private boolean isFencing(FenceDevice device) {
    return fencing.get().calls().values().stream()
        .anyMatch(call -> call.isRunning() && call.device().id().equals(device.id()));
  }

  private boolean isOff(FenceDevice device, AgentResult result) {
    PowerStatus status = PowerStatus.of(result);
    if (status == PowerStatus.UNCONFIRMED) {
      log.warning(
          device.id()
              + " gives no evidence: its agent has ended with status 2 without printing '"
              + PowerStatus.OFF_LINE
              + "'");
    }
    return status == PowerStatus.OFF;
  }
}
