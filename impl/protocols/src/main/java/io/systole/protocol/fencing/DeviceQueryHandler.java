package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import io.systole.protocol.fencing.FencingEffect.AskDevice;
import io.systole.protocol.fencing.FencingEffect.Multicast;
import io.systole.protocol.fencing.FencingMessage.Query;
import io.systole.protocol.fencing.FencingMessage.QueryReply;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/** Answers the query of a fencing round with the devices that this node can use. */
final class DeviceQueryHandler {

  private DeviceQueryHandler() {}

  /**
   * Records the fencing that a query announces. Replies with this node's devices if the query
   * expects a reply from this node. Spec: {@code Fencing!DeliverQuery}.
   */
  static Step<FencingState, FencingEffect> asked(FencingState state, NodeName sender, Query query) {
    FencingRecord operation = query.operation();
    if (!operation.id().originator().equals(sender)) {
      return Step.refuse(state, FencingRefusal.NOT_THE_ORIGINATOR);
    }
    if (state.history().hasEnded(operation.id())) {
      return Step.refuse(state, FencingRefusal.UNKNOWN_OPERATION);
    }
    FencingState aware = query.epoch().map(state::withEpoch).orElse(state);
    FencingState known = leading(aware.with(aware.history().plus(operation)), operation);
    return FencerStepBuilder.to(known)
        .then(s -> FencingOriginator.queryDelivered(s, query))
        .then(s ->
            query.expected().contains(s.self()) ? reply(s, operation) : FencerStepBuilder.to(s))
        .step();
  }

  /** Marks the first fencing of a target and action as leading. Identical fencings wait for it. */
  private static FencingState leading(FencingState state, FencingRecord operation) {
    return state.leading().containsKey(operation.aim())
        ? state
        : state.withLeading(
            SortedCollections.with(state.leading(), operation.aim(), operation.id()));
  }

  private static FencerStepBuilder reply(FencingState state, FencingRecord operation) {
    Aim aim = operation.aim();
    ImmutableSortedSet<String> unsure = devices(state, aim, d -> mustAsk(d, aim));
    ImmutableSortedSet<String> sure =
        devices(state, aim, d -> d.hosts().include(aim.target()) && !mustAsk(d, aim));
    if (unsure.isEmpty()) {
      return FencerStepBuilder.to(state, offers(state, operation.id(), sure));
    }
    PendingDeviceQuery inquiry = new PendingDeviceQuery(aim, unsure, sure);
    return FencerStepBuilder.to(
            state.withInquiries(SortedCollections.with(state.inquiries(), operation.id(), inquiry)))
        .thenForEach(
            unsure,
            (s, device) ->
                FencerStepBuilder.to(
                    s,
                    new AskDevice(
                        operation.id(),
                        s.configuration().device(device).orElseThrow(),
                        aim.target())));
  }

  /**
   * Whether this node must ask the device's agent before it can offer the device for a fencing. For
   * {@code on}, it must first learn whether the device unfences. Otherwise a power switch might be
   * chosen instead of a storage switch, and would succeed without unfencing the node.
   */
  private static boolean mustAsk(FenceDevice device, Aim aim) {
    boolean unknown =
        aim.action() == FencingAction.ON
            && device.unfencing() == Unfencing.UNKNOWN
            && device.hosts().include(aim.target());
    return unknown || device.hosts().mustAsk();
  }

  /**
   * Offers this node's devices to the originator, once all their agents have answered. Spec: {@code
   * Fencing!AnswerDevice}.
   */
  static Step<FencingState, FencingEffect> answered(
      FencingState state, FencingEvent.DeviceAnswered answer) {
    OperationId id = answer.operation();
    PendingDeviceQuery inquiry = state.inquiries().get(id);
    if (inquiry == null || !inquiry.unanswered().contains(answer.device())) {
      return Step.refuse(state, FencingRefusal.UNKNOWN_OPERATION);
    }
    ImmutableSortedSet<String> unanswered =
        SortedCollections.without(inquiry.unanswered(), answer.device());
    ImmutableSortedSet<String> capable =
        answer.capable()
            ? SortedCollections.with(inquiry.capable(), answer.device())
            : inquiry.capable();
    if (!unanswered.isEmpty()) {
      PendingDeviceQuery further = new PendingDeviceQuery(inquiry.aim(), unanswered, capable);
      return Step.to(state.withInquiries(SortedCollections.with(state.inquiries(), id, further)));
    }
    FencingState replied = state.withInquiries(SortedCollections.without(state.inquiries(), id));
    return Step.to(replied, offers(replied, id, capable));
  }

  static FencingState forgetEnded(FencingState state) {
    return state.withInquiries(
        ImmutableSortedMap.copyOf(Maps.filterKeys(state.inquiries(), state.history()::isPending)));
  }

  private static Multicast offers(
      FencingState state, OperationId id, ImmutableSortedSet<String> devices) {
    FencingRecord operation = state.history().record(id).orElseThrow();
    ImmutableList<Offer> offers =
        devices.stream()
            .map(state.configuration()::device)
            .flatMap(Optional::stream)
            .map(device -> Offer.of(device, operation, state.self()))
            .collect(ImmutableList.toImmutableList());
    return new Multicast(new QueryReply(id, offers));
  }

  private static ImmutableSortedSet<String> devices(
      FencingState state, Aim aim, Predicate<FenceDevice> which) {
    return state.configuration().devices().values().stream()
        .filter(d -> d.can(aim.action()))
        .filter(which)
        .map(FenceDevice::id)
        .collect(ImmutableSortedSet.toImmutableSortedSet(Comparator.naturalOrder()));
  }
}
