package io.systole.refinement.requests;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.protocol.fencing.FenceRequest;
import io.systole.protocol.fencing.FenceRequestEffect;
import io.systole.protocol.fencing.FenceRequestEvent;
import io.systole.protocol.fencing.FenceRequestMachine;
import io.systole.protocol.fencing.FenceRequestState;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.PeerQuestionMachine;
import io.systole.refinement.requests.RequestsWorld.Call;
import io.systole.refinement.requests.RequestsWorld.Clients;
import io.systole.refinement.requests.RequestsWorld.Cluster;
import io.systole.refinement.requests.RequestsWorld.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Takes a step of one of the two machines, and carries out its effects as the specification does.
 */
final class RequestSteps {

  static final NodeName SELF = RequestsWorld.name(1);
  static final NodeName LOST = RequestsWorld.name(9);
  static final FenceRequestMachine REQUESTS = new FenceRequestMachine();
  static final PeerQuestionMachine QUESTIONS = new PeerQuestionMachine(SELF);

  private final RequestsWorld before;
  private final TreeSet<Long> timers;
  private final TreeSet<NodeName> pending;
  private final TreeMap<Long, Long> sent;
  private final List<Call> calls = new ArrayList<>();
  private Clients clients;

  private RequestSteps(RequestsWorld before) {
    this.before = before;
    this.timers = new TreeSet<>(before.shell().timers());
    this.pending = new TreeSet<>(before.cluster().pending());
    this.sent = new TreeMap<>(before.shell().sent());
    this.clients = before.clients();
  }

  /** Spec: {@code Requests!Take}. */
  static RequestsWorld take(RequestsWorld world, FenceRequestEvent event) {
    Step<FenceRequestState, FenceRequestEffect> step = REQUESTS.step(world.node(), event);
    RequestSteps steps = new RequestSteps(world);
    step.effects().forEach(steps::performForRequest);
    return steps.after(step.state(), world.questions());
  }

  /** Spec: {@code Requests!Act}. */
  static RequestsWorld act(RequestsWorld world, PeerQuestionMachine.Event event) {
    Step<PeerQuestionMachine.State, PeerQuestionMachine.Effect> step =
        QUESTIONS.step(world.questions(), event);
    RequestSteps steps = new RequestSteps(world);
    step.effects().forEach(steps::performForQuestion);
    return steps.after(world.node(), step.state());
  }

  private void performForRequest(FenceRequestEffect effect) {
    String type = effect.getClass().getSimpleName();
    switch (effect) {
      case FenceRequestEffect.StartTimer start -> timers.add(start.handle());
      case FenceRequestEffect.CancelTimer cancel -> timers.remove(cancel.handle());
      case FenceRequestEffect.Resume resume -> calls.add(new Call(type, resume.handle(), 0));
      case FenceRequestEffect.Relay(FenceRequest request, NodeName peer) ->
          calls.add(new Call(type, request.handle(), RequestsWorld.number(peer)));
      case FenceRequestEffect.OpenRound(FenceRequest request) -> {
        if (request.aim().action() != FencingAction.ON && !request.isConfirmed()) {
          pending.add(request.aim().target());
        }
        end(type, request.handle());
      }
      case FenceRequestEffect.FenceSelf(FenceRequest request) -> end(type, request.handle());
      case FenceRequestEffect.PassAnswer pass -> end(type, pass.handle());
      case FenceRequestEffect.RefuseUnconfigured(long handle) -> end(type, handle);
      case FenceRequestEffect.RefuseRepetition(long handle) -> end(type, handle);
      case FenceRequestEffect.Report _ -> {}
    }
  }

  private void performForQuestion(PeerQuestionMachine.Effect effect) {
    String type = effect.getClass().getSimpleName();
    switch (effect) {
      case PeerQuestionMachine.Send(String number, NodeName node) ->
          sent.put(Long.parseLong(number), RequestsWorld.number(node));
      case PeerQuestionMachine.AnswerHere here -> answer(type, here.number());
      case PeerQuestionMachine.PassAnswer pass -> answer(type, pass.number());
      case PeerQuestionMachine.FailAbsent fail -> answer(type, fail.number());
      case PeerQuestionMachine.FailBusy fail -> answer(type, fail.number());
    }
  }

  private void answer(String type, String number) {
    long handle = Long.parseLong(number);
    if (clients.kind(handle).equals("question")) {
      end(type, handle);
    } else {
      calls.add(new Call(type, handle, 0));
    }
  }

  private void end(String type, long handle) {
    clients = clients.ended(new Call(type, handle, 0));
  }

  private RequestsWorld after(FenceRequestState node, PeerQuestionMachine.State questions) {
    return new RequestsWorld(
        node,
        questions,
        new Cluster(before.cluster().alone(), ImmutableSortedSet.copyOf(pending)),
        new Shell(
            ImmutableSortedSet.copyOf(timers),
            ImmutableList.copyOf(
                Iterables.concat(calls, Iterables.skip(before.shell().calls(), 1))),
            ImmutableSortedMap.copyOf(sent)),
        clients);
  }
}
