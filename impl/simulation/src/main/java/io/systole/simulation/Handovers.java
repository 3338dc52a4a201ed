package io.systole.simulation;

import io.systole.cib.Author;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.resources.RemoteConnections;
import io.systole.kernel.Epoch;
import io.systole.kernel.Trace;
import io.systole.protocol.cib.CibEffect;
import io.systole.protocol.cib.CibEvent;
import io.systole.protocol.cib.CibState;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.executor.ExecutorEffect;
import io.systole.protocol.executor.ExecutorEvent;
import io.systole.protocol.fencing.Aim;
import io.systole.protocol.fencing.FenceRequest;
import io.systole.protocol.fencing.FencingEffect;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingMessage;
import io.systole.protocol.fencing.FencingRecord;
import io.systole.protocol.fencing.FencingState;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the events that the machines of a node pass to each other. An event that comes from
 * another machine must be one that this machine has asked for, with the same epoch and the same
 * arguments. The specifications assume that; the shells, the codecs and the sockets in between have
 * to make it so.
 */
final class Handovers {

  private final Set<List<Object>> offered = new HashSet<>();

  /** The executors of remote nodes report no steps, so their results can't be compared. */
  private final Set<TransitionKey> remoteOrders = new HashSet<>();

  /** Notes what a step hands on. */
  void offer(Trace.TracedStep step) {
    step.effects().forEach(this::offerEffect);
    if (step.post() instanceof CibState replica) {
      offered.add(List.of("cib", replica.copy().cib().digest()));
    }
    if (step.event() instanceof FencingEvent.MessageDelivered(_, FencingMessage.History _)) {
      // A fencer also reports what it has missed.
      ((FencingState) step.post()).history().records().values().forEach(r -> offered.add(heard(r)));
    }
  }

  void offerEffect(Object effect) {
    offered(effect).ifPresent(offered::add);
    if (effect instanceof ControllerEffect.Execute order
        && RemoteConnections.target(order.operation()).isPresent()) {
      remoteOrders.add(order.key());
    }
  }

  /** Notes what an administrator asks for. */
  void offer(CibChange change) {
    offered.add(change(change.edits(), change.epoch()));
  }

  /** Whether the event is as it was handed on, if it is of that kind at all. */
  boolean isOffered(Object event) {
    boolean remote = event instanceof ControllerEvent.Executed e && isRemote(e);
    return remote || taken(event).map(offered::contains).orElse(true);
  }

  /** A restarted executor also probes its remote nodes without an order. */
  private boolean isRemote(ControllerEvent.Executed executed) {
    return remoteOrders.contains(executed.key())
        || executed.result().children().stream()
            .anyMatch(operation -> SimulatedCib.isRemote(operation.attribute("on_node", "")));
  }

  private static Optional<List<Object>> offered(Object effect) {
    return Optional.ofNullable(
        switch (effect) {
          case ControllerEffect.ProposeEdits e -> change(e.edits(), e.epoch());
          case ControllerEffect.SynchroniseCib e ->
              List.of(
                  "round", e.epoch(), e.source(), e.replicas(), e.quorate(), e.mandate().keepers());
          case ControllerEffect.Execute e -> List.of("order", e.epoch(), e.key());
          case ControllerEffect.PushDevices e -> List.of("devices", e.epoch());
          case ControllerEffect.Fence e -> fence(e);
          case ControllerEffect.FenceEarly e -> fence(e.fence());
          case CibEffect.TellChanged e -> List.of("changed", e.version());
          case CibEffect.TellSynchronised e -> List.of("synchronised", e.epoch());
          case FencingEffect.NotifySubscribers e -> heard(e.record());
          case FencingEffect.ReplyToClient e when e.record().hasSucceeded() ->
              List.of("fenced", e.record().aim().target(), e.record().asOf());
          case ExecutorEffect.Tell e ->
              List.of("result", e.entry().order().key(), e.entry().outcome().rcCode());
          default -> null;
        });
  }

  private static Optional<List<Object>> taken(Object event) {
    return Optional.ofNullable(
        switch (event) {
          // The shells undo abandoned changes and store durations without a machine.
          case CibEvent.ChangeProposed e
              when !e.change().author().equals(Optional.of(Author.Simple.CLUSTER)) ->
              change(e.change().edits(), e.change().epoch());
          case CibEvent.SynchroniseOrdered e ->
              List.of("round", e.epoch(), e.source(), e.replicas(), e.quorate(), e.keepers());
          case ExecutorEvent.Ordered e -> List.of("order", e.epoch(), e.order().key());
          case ExecutorEvent.ForgetOrdered e -> List.of("order", e.epoch(), e.key());
          case FencingEvent.DevicesConfigured e -> List.of("devices", e.epoch());
          case FencingEvent.FenceRequested(FenceRequest r) when !r.isConfirmed() ->
              List.of("fence", r.epoch(), r.aim().target(), r.aim().action().word(), r.timeout());
          case ControllerEvent.CibChanged e when e.cib().version().numUpdates() > 0 ->
              List.of("cib", e.cib().digest());
          case ControllerEvent.EditsAccepted e -> List.of("changed", e.version());
          case ControllerEvent.CibSynchronised e -> List.of("synchronised", e.epoch());
          case ControllerEvent.FencingHeard e ->
              List.of("heard", e.target(), e.action(), e.succeeded(), e.asOf());
          case ControllerEvent.FenceEnded e when e.succeeded() ->
              List.of("fenced", e.target(), Optional.of(e.epoch()));
          case ControllerEvent.Executed e -> List.of("result", e.key(), e.rc());
          default -> null;
        });
  }

  /** The CIB manager may add its signature as the last edit. */
  private static List<Object> change(List<CibEdit> edits, Optional<Epoch> epoch) {
    return List.of("change", edits.getFirst(), epoch);
  }

  private static List<Object> fence(ControllerEffect.Fence e) {
    return List.of("fence", Optional.of(e.epoch()), e.target(), e.action(), e.timeout());
  }

  private static List<Object> heard(FencingRecord record) {
    Aim aim = record.aim();
    return List.of(
        "heard", aim.target(), aim.action().word(), record.hasSucceeded(), record.asOf());
  }
}
