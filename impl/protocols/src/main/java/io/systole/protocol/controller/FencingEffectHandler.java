package io.systole.protocol.controller;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.primitives.Longs;
import io.systole.cib.Cib;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.controller.DcState.PlannedFencing;
import io.systole.protocol.controller.ProposalQueue.Purpose;
import io.systole.protocol.operations.Ending;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.protocol.transition.TransitionState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Has nodes fenced, and believes it only when it is sure that the result is not an old one. */
final class FencingEffectHandler {

  private static final String ON = "on";

  /**
   * The attributes from which the scheduler reads whether a node was unfenced, and by which
   * devices.
   */
  private static final String UNFENCED = "#node-unfenced";

  private static final ImmutableMap<String, String> DIGESTS =
      ImmutableMap.of(
          "#digests-all", "CRM_meta_digests_all", "#digests-secure", "CRM_meta_digests_secure");

  private FencingEffectHandler() {}

  /** The graph wants {@code target} fenced. */
  static void fence(StepContext step, GraphAction action, NodeName target) {
    Optional<DcState> dc = step.state().dc();
    if (dc.isEmpty()) {
      return;
    }
    if (action.fences()
        && !isBeingFenced(dc.get(), target)
        && RemoteFencing.isEmpty(step, dc.get(), target)) {
      RemoteFencing.succeeded(step, target, dc.get().epoch().number());
      step.stepTransition(
          new TransitionEvent.ActionEnded(step.state().transition().number(), action.id(), true));
      return;
    }
    boolean underWay = planned(step, target, action.fences()).isPresent();
    TransitionState transition = step.state().transition();
    PlannedFencing fencing =
        new PlannedFencing(
            transition.number(), action, transition.run().orElseThrow().graph().fencingTimeout());
    step.changeDc(known -> known.fencing(target, fencing));
    if (underWay) {
      return;
    }
    step.startTimer(deadline(target));
    if (action.fences()) {
      forgetUnfencing(step, target);
    }
    if (!EarlyFencing.isRequested(step, target)) {
      ask(step, target, fencing);
    }
  }

  /** The request for a fencing that no plan contains. */
  static ControllerEffect.Fence unplanned(OptionValues options, NodeName target, Epoch epoch) {
    String action =
        options.choice(ClusterOption.FENCING_ACTION).equals("reboot") ? "reboot" : "off";
    return new ControllerEffect.Fence(
        epoch, target, action, options.duration(ClusterOption.FENCING_TIMEOUT));
  }

  static boolean isBeingFenced(DcState dc, NodeName node) {
    PlannedFencing fencing = dc.fencing().get(node);
    return fencing != null && fencing.action().fences();
  }

  /** The fencing or the unfencing of a node that is under way. */
  private static Optional<PlannedFencing> planned(
      StepContext step, NodeName target, boolean fences) {
    return step.state()
        .dc()
        .map(dc -> dc.fencing().get(target))
        .filter(one -> one.action().fences() == fences);
  }

  private static Timer deadline(NodeName target) {
    return new Timer(Timer.Kind.FENCING, target.value());
  }

  /** The fencer has not answered. The next plan asks it again. */
  static void overdue(StepContext step, NodeName target) {
    forget(step, target);
    step.changeAdmission(old -> old.abandoned(List.of(target)));
    SchedulerRequests.due(step, "the fencing of " + target + " did not end in time");
  }

  /** This node stops being the DC. */
  static void forgetAll(StepContext step) {
    step.state().dc().ifPresent(dc -> dc.fencing().keySet().forEach(node -> forget(step, node)));
  }

  private static void forget(StepContext step, NodeName target) {
    step.changeDc(dc -> dc.notFencing(target));
    step.emit(new ControllerEffect.CancelTimer(deadline(target)));
  }

  /**
   * Passes the end of a fencing on to the plan. After a failure, the actions that do not depend on
   * it go on. The pauses grow, but the attempts never end.
   */
  private static void conclude(
      StepContext step, NodeName target, PlannedFencing fencing, boolean succeeded) {
    forget(step, target);
    boolean awaited =
        SchedulerRequests.isRunning(step)
            && fencing.transition() == step.state().transition().number();
    if (!succeeded) {
      if (awaited) {
        SchedulerRequests.stall(step, fencing.action());
      }
      int failures = step.state().nodes().fencingFailures().values().stream().reduce(1, Math::max);
      Duration pause = TimerDurations.afterFencing(failures, step.state().daemons().options());
      step.emit(new ControllerEffect.StartTimer(Timer.of(Timer.Kind.FENCING_RETRY), pause));
    } else if (awaited) {
      ActionResults.actionEnded(step, fencing.action(), Ending.SUCCEEDED);
    } else {
      SchedulerRequests.want(
          step, target + (fencing.action().fences() ? " was fenced" : " was unfenced"));
    }
  }

  /** A device may cut the node off even if its success is never reported. */
  private static void forgetUnfencing(StepContext step, NodeName node) {
    boolean unfenced =
        step.state()
            .daemons()
            .attributes()
            .map(all -> all.get(node))
            .filter(attributes -> attributes.containsKey(UNFENCED))
            .isPresent();
    if (unfenced) {
      step.emit(new ControllerEffect.UpdateAttribute(node, UNFENCED, Optional.empty()));
    }
  }

  /** Repeats requests that the fencer has lost or declined. */
  static void askAgain(StepContext step, Predicate<NodeName> targets) {
    step.state()
        .dc()
        .ifPresent(dc ->
            Maps.filterKeys(dc.fencing(), targets::test)
                .forEach((target, fencing) -> ask(step, target, fencing)));
  }

  private static void ask(StepContext step, NodeName target, PlannedFencing fencing) {
    GraphAction action = fencing.action();
    // A barred node has a request that counts.
    if (!step.state().daemons().has(Service.FENCER) || step.bars(target)) {
      return;
    }
    if (action.fences()) {
      step.changeAdmission(old -> old.requested(target, step.state().seen().number()));
    }
    String planned =
        action
            .attribute("CRM_meta_stonith_action")
            .orElseGet(() -> step.state().daemons().options().choice(ClusterOption.FENCING_ACTION));
    String how =
        planned.equals("reboot") && RestlessNodes.mustStayOff(step, target) ? "off" : planned;
    step.emit(
        new ControllerEffect.Fence(
            step.state().seen(), target, how, fencing.timeout(), delay(action)));
  }

  /** The scheduler delays the fencing of a node that runs something important. */
  private static Duration delay(GraphAction action) {
    return action
        .attribute("CRM_meta_priority_fencing_delay")
        .flatMap(seconds -> Optional.ofNullable(Longs.tryParse(seconds)))
        .filter(seconds -> seconds > 0)
        .map(Duration::ofSeconds)
        .orElse(Duration.ZERO);
  }

  /**
   * Handles the end of a fencing that this node requested as DC. It may have been replaced since.
   */
  static void ended(StepContext step, ControllerEvent.FenceEnded ended) {
    NodeName target = ended.target();
    long asOf = ended.epoch().number();
    boolean down = ended.succeeded() && !ended.action().equals(ON);
    if (!ended.action().equals(ON)) {
      step.changeAdmission(old -> old.answered(target, asOf));
    }
    if (down && !step.state().nodes().counts(target, asOf)) {
      step.changeAdmission(old -> old.overtakenBy(target));
      step.refuse(ControllerRefusal.STALE_FENCING);
      return;
    }
    if (down) {
      succeeded(step, target, asOf);
      JoinEffectHandler.admitReleased(step);
      LeadershipRules.beginAnew(step);
    } else if (!ended.succeeded() && !isDown(step, target)) {
      step.set(step.state().withNodes(step.state().nodes().fencingFailed(target)));
      if (target.equals(step.self())) {
        OwnFencing.failed(step);
      }
    }
    boolean own = step.state().dc().filter(dc -> dc.epoch().equals(ended.epoch())).isPresent();
    // An earlier DC's fencing of a cluster node is as good as this DC's own.
    Optional<PlannedFencing> fencing =
        planned(step, target, !ended.action().equals(ON))
            .filter(_ -> own || (down && isDown(step, target)));
    if (fencing.isPresent()) {
      step.changeDc(dc -> dc.with(dc.links().at(ended.nowSeconds())));
      if (ended.succeeded() && !down) {
        unfenced(step, target, fencing.get().action(), ended.nowSeconds());
      }
      conclude(step, target, fencing.get(), ended.succeeded());
    } else if (down) {
      SchedulerRequests.want(step, target + " was fenced");
    }
  }

  private static boolean isDown(StepContext step, NodeName node) {
    return step.state().dc().filter(dc -> dc.fenced().contains(node)).isPresent();
  }

  /**
   * A node was let in. The scheduler is asked once it can see that, so that it is not done twice.
   */
  private static void unfenced(StepContext step, NodeName node, GraphAction done, long nowSeconds) {
    TransientAttributesWriter.setBeforePlanning(step, node, UNFENCED, Long.toString(nowSeconds));
    DIGESTS.forEach((name, meta) ->
        done.attribute(meta)
            .filter(digests -> !digests.isEmpty())
            .ifPresent(
                digests -> TransientAttributesWriter.setBeforePlanning(step, node, name, digests)));
  }

  /** Whether the fencing was to bring the node down, and succeeded. */
  static boolean isDown(ControllerEvent.FencingHeard heard) {
    return heard.succeeded() && !heard.action().equals(ON);
  }

  /** Somebody had another node fenced, perhaps this DC. */
  static void heard(StepContext step, ControllerEvent.FencingHeard heard) {
    NodeName target = heard.target();
    boolean down = isDown(heard);
    Optional<PlannedFencing> fencing = planned(step, target, true);
    boolean requested = fencing.isPresent() || EarlyFencing.isRequested(step, target);
    // A late second report must not mark a remote node that is connected again.
    boolean awaited =
        (heard.own() && (requested || RemoteFencing.isRemote(step, target)))
            || isDown(step, target);
    if (!down || awaited) {
      step.refuse(ControllerRefusal.NOTHING_TO_DO);
      return;
    }
    Optional<Long> asOf = asOf(step, heard);
    if (asOf.isEmpty() || !step.state().nodes().counts(target, asOf.get())) {
      step.refuse(ControllerRefusal.STALE_FENCING);
      return;
    }
    succeeded(step, target, asOf.get());
    if (fencing.isPresent()) {
      // The DC's own request may take much longer, and is no longer needed.
      conclude(step, target, fencing.get(), true);
    } else {
      SchedulerRequests.want(step, target + " was fenced");
    }
  }

  /**
   * Returns the epoch in which the fencing was requested. If the result has none, it is the current
   * epoch, unless the target takes part in that.
   */
  private static Optional<Long> asOf(StepContext step, ControllerEvent.FencingHeard heard) {
    if (heard.asOf().isPresent()) {
      return heard.asOf().map(Epoch::number);
    }
    return isReachable(step, heard.target())
        ? Optional.empty()
        : step.state().dc().map(dc -> dc.epoch().number());
  }

  private static boolean isReachable(StepContext step, NodeName node) {
    return step.state().join().view().filter(view -> view.nodes().contains(node)).isPresent();
  }

  /**
   * A node is down. What is known of it is noted for the next round, too: often the fenced node's
   * absence leads to that round before this one's edits are made.
   */
  private static void succeeded(StepContext step, NodeName node, long asOf) {
    if (RemoteFencing.isRemote(step, node)) {
      RemoteFencing.succeeded(step, node, asOf);
      return;
    }
    step.set(step.state().withNodes(step.state().nodes().fenced(node, asOf)));
    MissingControllers.fenced(step, node);
    Optional<DcState> dc = step.state().dc();
    if (dc.isPresent()) {
      step.set(step.state().withDc(dc.get().down(node)));
      Cib cib = step.state().daemons().cib();
      // A machine that only a fence device knows gets no entry.
      if (NodeIds.isListed(cib, node) || cib.nodeState(node).isPresent()) {
        CibProposer.want(step, Purpose.UPKEEP, NodeStates.fenced(NodeIds.of(step, node), node));
      }
      step.emit(new ControllerEffect.PurgeAttributes(node));
      step.stepLedger(new LedgerEvent.NodeFenced(node));
    }
  }
}
