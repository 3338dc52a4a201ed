package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.Epoch;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * The reaction of a running node to a report of its own fencing. The others may already have
 * started its resources, so it ends all that it runs at once. This happens when a fence device
 * reports a success that was none, when it cuts the node off from storage and not from power, and
 * when an administrator confirms by mistake that the node is down.
 *
 * <p>Source: <i>Pacemaker Explained</i>, cluster options, {@code fencing-reaction}.
 */
final class OwnFencing {

  private static final String PANIC = "panic";

  /** The results of a probe: invalid parameter, not installed, not running. */
  private static final ImmutableSet<String> NOTHING_FOUND = ImmutableSet.of("2", "5", "7");

  private OwnFencing() {}

  /** The fencers have agreed that a fencing of this node has ended. */
  static void heard(StepContext step, ControllerEvent.FencingHeard heard) {
    if (!FencingEffectHandler.isDown(heard)) {
      step.refuse(ControllerRefusal.NOTHING_TO_DO);
    } else if (!isOfThisRun(step.state(), heard.asOf())) {
      step.refuse(ControllerRefusal.STALE_FENCING);
    } else {
      stopAtOnce(step, "the cluster has fenced this node (" + heard.action() + ")");
    }
  }

  /**
   * This node, as the DC, could not have itself fenced. In a part without quorum the others count
   * on its end, so it brings that about by itself.
   */
  static void failed(StepContext step) {
    if (step.state().dc().filter(dc -> !dc.quorate()).isPresent()) {
      stopAtOnce(step, "quorum is lost, and no fence device could fence this node");
    }
  }

  /**
   * Whether the fencing was asked for since this node's present run began. A node that was
   * restarted by a fence device may learn of the success only when it is back.
   */
  private static boolean isOfThisRun(ControllerState state, Optional<Epoch> asOf) {
    long since = state.nodes().since();
    if (since == 0) {
      // A new controller has been in no epoch yet. What runs here was started by an earlier one.
      return state.orders().holding();
    }
    return asOf.map(epoch -> epoch.number() >= since).orElse(true);
  }

  private static void stopAtOnce(StepContext step, String reason) {
    boolean panic =
        step.state().daemons().options().choice(ClusterOption.FENCING_REACTION).equals(PANIC);
    DcLifecycle.stop(step);
    step.set(step.state().withOrders(step.state().orders().gone()));
    step.emit(new ControllerEffect.StopAtOnce(panic, reason));
  }

  /**
   * Whether an executor's history has a resource that may be active: one whose last operation is
   * neither a stop that succeeded nor a probe that found nothing. Fence devices do not count: a
   * node holds nothing of theirs.
   */
  static boolean holds(Element history) {
    return history.children("lrm_resource").stream()
        .filter(resource -> !resource.attribute("class", "").equals("stonith"))
        .flatMap(resource ->
            resource.children("lrm_rsc_op").stream()
                .filter(entry ->
                    entry.id().equals(resource.id() + "_last_0")
                        || isChanging(new OperationRecord(entry))))
        .anyMatch(entry -> !isStopped(entry));
  }

  private static boolean isStopped(Element entry) {
    String result = entry.attribute("rc-code", "");
    return switch (entry.attribute("operation", "")) {
      case "stop" -> result.equals("0");
      case "monitor" -> NOTHING_FOUND.contains(result);
      default -> false;
    };
  }

  private static boolean isChanging(OperationRecord entry) {
    return entry.isPending() && entry.intervalMillis() == 0;
  }
}
