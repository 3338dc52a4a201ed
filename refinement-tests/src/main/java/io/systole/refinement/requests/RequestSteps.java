package io.systole.refinement.requests;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.protocol.fencing.FenceRequest;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.QuestionMachine;
import io.systole.protocol.fencing.RequestEffect;
import io.systole.protocol.fencing.RequestEvent;
import io.systole.protocol.fencing.RequestMachine;
import io.systole.protocol.fencing.RequestState;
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
  static final RequestMachine REQUESTS = new RequestMachine();
  static final QuestionMachine QUESTIONS = new QuestionMachine(SELF);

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
  static RequestsWorld take(RequestsWorld world, RequestEvent event) {
    Step<RequestState, RequestEffect> step = REQUESTS.step(world.node(), event);
    RequestSteps steps = new RequestSteps(world);
    step.effects().forEach(steps::performForRequest);
    return steps.after(step.state(), world.questions());
  }

  /** Spec: {@code Requests!Act}. */
  static RequestsWorld act(RequestsWorld world, QuestionMachine.Event event) {
    Step<QuestionMachine.State, QuestionMachine.Effect> step =
        QUESTIONS.step(world.questions(), event);
    RequestSteps steps = new RequestSteps(world);
    step.effects().forEach(steps::performForQuestion);
    return steps.after(world.node(), step.state());
  }

  private void performForRequest(RequestEffect effect) {
    String type = effect.getClass().getSimpleName();
    switch (effect) {
      case RequestEffect.StartTimer start -> timers.add(start.handle());
      case RequestEffect.CancelTimer cancel -> timers.remove(cancel.handle());
      case RequestEffect.Resume resume -> calls.add(new Call(type, resume.handle(), 0));
      case RequestEffect.Relay(FenceRequest request, NodeName peer) ->
          calls.add(new Call(type, request.handle(), RequestsWorld.number(peer)));
      case RequestEffect.OpenRound(FenceRequest request) -> {
        if (request.aim().action() != FencingAction.ON && !request.isConfirmed()) {
          pending.add(request.aim().target());
        }
        end(type, request.handle());
      }
      case RequestEffect.FenceSelf(FenceRequest request) -> end(type, request.handle());
      case RequestEffect.PassAnswer pass -> end(type, pass.handle());
      case RequestEffect.RefuseUnconfigured(long handle) -> end(type, handle);
      case RequestEffect.RefuseRepetition(long handle) -> end(type, handle);
      case RequestEffect.Report _ -> {}
    }
  }

  private void performForQuestion(QuestionMachine.Effect effect) {
    String type = effect.getClass().getSimpleName();
    switch (effect) {
      case QuestionMachine.Send(String number, NodeName node) ->
          sent.put(Long.parseLong(number), RequestsWorld.number(node));
      case QuestionMachine.AnswerHere here -> answer(type, here.number());
      case QuestionMachine.PassAnswer pass -> answer(type, pass.number());
      case QuestionMachine.FailAbsent fail -> answer(type, fail.number());
      case QuestionMachine.FailBusy fail -> answer(type, fail.number());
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

  private RequestsWorld after(RequestState node, QuestionMachine.State questions) {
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
