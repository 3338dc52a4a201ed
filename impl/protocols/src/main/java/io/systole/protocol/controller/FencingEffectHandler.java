package io.systole.protocol.controller;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.primitives.Longs;
import io.systole.cib.Cib;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.controller.ProposalQueue.Purpose;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.protocol.transition.TransitionRun;
import java.time.Duration;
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

  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

  private FencingEffectHandler() {}

  /** The graph wants {@code target} fenced. */
  static void fence(StepContext step, GraphAction action, NodeName target) {
    Optional<DcState> dc = step.state().dc();
    if (dc.isEmpty()) {
      return;
    }
    if (RemoteFencing.isFencing(action) && RemoteFencing.isEmpty(step, dc.get(), target)) {
      RemoteFencing.succeeded(step, target, dc.get().epoch().number());
      step.stepTransition(
          new TransitionEvent.ActionEnded(step.state().transition().number(), action.id(), true));
      return;
    }
    step.set(step.state().withDc(dc.get().fencing(target, action.id())));
    if (!action.attribute("CRM_meta_stonith_action").equals(Optional.of(ON))) {
      forgetUnfencing(step, target);
    }
    if (!EarlyFencing.isRequested(step, target)) {
      ask(step, action, target);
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

  /** Repeats requests of the transition that the fencer has lost or declined. */
  static void askAgain(StepContext step, Predicate<NodeName> targets) {
    Optional<DcState> dc = step.state().dc();
    Optional<TransitionRun> run = step.state().transition().run();
    if (dc.isEmpty() || run.isEmpty()) {
      return;
    }
    Maps.filterKeys(dc.get().fencing(), targets::test)
        .forEach((target, action) ->
            run.get().graph().action(action).ifPresent(known -> ask(step, known, target)));
  }

  private static void ask(StepContext step, GraphAction action, NodeName target) {
    if (!step.state().daemons().has(Service.FENCER)) {
      return;
    }
    String planned =
        action
            .attribute("CRM_meta_stonith_action")
            .orElseGet(() -> step.state().daemons().options().choice(ClusterOption.FENCING_ACTION));
    String how =
        planned.equals("reboot") && RestlessNodes.mustStayOff(step, target) ? "off" : planned;
    Duration timeout =
        step.state()
            .transition()
            .run()
            .map(run -> run.graph().fencingTimeout())
            .orElse(DEFAULT_TIMEOUT);
    step.emit(new ControllerEffect.Fence(step.state().seen(), target, how, timeout, delay(action)));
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
    if (down && !step.state().nodes().counts(target, asOf)) {
      step.refuse(ControllerRefusal.STALE_FENCING);
      return;
    }
    if (down) {
      succeeded(step, target, asOf);
      LeadershipRules.beginAnew(step);
    } else if (!ended.succeeded() && !isDown(step, target)) {
      failed(step, target);
      if (target.equals(step.self())) {
        OwnFencing.failed(step);
      }
    }
    Optional<DcState> dc = step.state().dc().filter(c -> c.epoch().equals(ended.epoch()));
    Optional<Integer> action = dc.map(DcState::fencing).map(all -> all.get(target));
    if (ended.succeeded() && !down && action.isPresent()) {
      unfenced(step, target, action.get(), ended.nowSeconds());
      dc = step.state().dc();
    }
    if (dc.isPresent() && action.isPresent()) {
      step.set(step.state().withDc(dc.get().notFencing(target)));
      step.stepTransition(
          new TransitionEvent.ActionEnded(
              step.state().transition().number(), action.get(), ended.succeeded()));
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
  private static void unfenced(StepContext step, NodeName node, int action, long nowSeconds) {
    Optional<GraphAction> done =
        step.state().transition().run().flatMap(run -> run.graph().action(action));
    TransientAttributesWriter.setBeforePlanning(step, node, UNFENCED, Long.toString(nowSeconds));
    DIGESTS.forEach((name, meta) ->
        done.flatMap(known -> known.attribute(meta))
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
    Optional<Integer> action = step.state().dc().map(DcState::fencing).map(all -> all.get(target));
    boolean requested = action.isPresent() || EarlyFencing.isRequested(step, target);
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
    if (action.isPresent()) {
      // The DC's own request may take much longer, and is no longer needed.
      step.state().dc().ifPresent(dc -> step.set(step.state().withDc(dc.notFencing(target))));
      step.stepTransition(
          new TransitionEvent.ActionEnded(step.state().transition().number(), action.get(), true));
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
    }
  }

  private static void failed(StepContext step, NodeName node) {
    step.set(step.state().withNodes(step.state().nodes().fencingFailed(node)));
    step.state().dc().ifPresent(dc -> step.set(step.state().withDc(dc.failedToFence())));
  }

  /**
   * Whether the last transition failed because a node could not be fenced, so that trying at once
   * would be in vain. The pauses grow, but the attempts never end: nothing is recovered until one
   * succeeds.
   */
  static boolean waitAfterFailure(StepContext step) {
    if (step.state().dc().filter(DcState::fencingFailed).isEmpty()) {
      return false;
    }
    int failures = step.state().nodes().fencingFailures().values().stream().reduce(1, Math::max);
    Duration pause = TimerDurations.afterFencing(failures, step.state().daemons().options());
    step.emit(new ControllerEffect.StartTimer(Timer.of(Timer.Kind.FENCING_RETRY), pause));
    return true;
  }
}
