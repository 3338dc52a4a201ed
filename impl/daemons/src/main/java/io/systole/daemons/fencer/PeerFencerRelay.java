package io.systole.daemons.fencer;

import com.google.common.collect.ImmutableList;
import io.systole.cluster.EngineListener;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcError;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.fencing.ClearedHistory;
import io.systole.protocol.fencing.FencingHistory;
import io.systole.protocol.fencing.OperationId;
import io.systole.protocol.fencing.PeerQuestionMachine;
import io.systole.xml.Element;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Passes requests of this node's clients to the fencers of other nodes. It also shares which
 * fencings were cleared from the history. Fencing works without this class's process group.
 *
 * <p>A {@code <question>} wraps a request. The peer replies with an {@code <answer>} or a {@code
 * <refusal>} of the same number. {@code <history-cleared>} lists the cleared fencings.
 */
final class PeerFencerRelay implements EngineListener {

  static final String GROUP = "fence-questions";

  private static final IpcError TOO_MANY =
      new IpcError(
          "too-many-questions",
          PeerQuestionMachine.MAX_WAITING + " questions to other fencers wait for an answer",
          "wait until some are answered");

  private final RoleContext context;
  private final BiConsumer<Element, ReplyDestination> questions;
  private final Consumer<Element> multicast;
  private final PeerQuestionMachine machine;
  private final Map<String, ReplyDestination> clients = new HashMap<>();
  private PeerQuestionMachine.State state = PeerQuestionMachine.State.INITIAL;
  private ClearedHistory cleared = ClearedHistory.NONE;
  private long asked;

  PeerFencerRelay(
      RoleContext context,
      BiConsumer<Element, ReplyDestination> questions,
      Consumer<Element> multicast) {
    this.context = context;
    this.questions = questions;
    this.multicast = multicast;
    this.machine = new PeerQuestionMachine(context.node());
  }

  /** Forwards the question to its {@code node}; the default is the local node. */
  void ask(Element question, ReplyDestination reply) {
    NodeName node = question.attribute("node").map(NodeName::new).orElse(context.node());
    String number = context.incarnation() + "." + ++asked;
    clients.put(number, reply);
    step(new PeerQuestionMachine.Asked(number, node), Optional.of(question));
  }

  Optional<NodeName> anyOther() {
    return machine.anyOther(state);
  }

  FencingHistory visible(FencingHistory history) {
    return cleared.visible(history);
  }

  /** Hides these fencings from the fencing history, on all nodes. */
  void clear(ImmutableList<OperationId> operations) {
    cleared = cleared.plus(operations);
    multicast.accept(ClearedHistory.write(operations));
  }

  @Override
  public void viewChanged(View view) {
    step(new PeerQuestionMachine.MembersChanged(view.members()), Optional.empty());
    if (!cleared.cleared().isEmpty()) {
      multicast.accept(ClearedHistory.write(cleared.cleared().asList()));
    }
  }

  @Override
  public void delivered(NodeName sender, Element message) {
    switch (message.name()) {
      case "history-cleared" -> cleared = cleared.plus(ClearedHistory.read(message));
      case "question" -> {
        if (message.attribute("node", "").equals(context.node().value())) {
          answer(sender, message);
        }
      }
      case "answer", "refusal" -> {
        if (message.attribute("node", "").equals(context.node().value())) {
          step(
              new PeerQuestionMachine.AnswerDelivered(message.attribute("number", ""), sender),
              Optional.of(message));
        }
      }
      default ->
          context.log().warning(sender + " sent <" + message.name() + ">, which is not known here");
    }
  }

  @Override
  public void disconnected(String reason) {
    // Nothing to do: Fencer also notices that the engine is lost, and ends the process.
  }

  private void answer(NodeName sender, Element message) {
    String number = message.attribute("number", "");
    ReplyDestination reply =
        new ReplyDestination() {
          @Override
          public void reply(Element answer) {
            multicast.accept(envelope("answer", number, sender).child(answer).build());
          }

          @Override
          public void fail(IpcError error) {
            multicast.accept(
                envelope("refusal", number, sender)
                    .attribute("code", error.code())
                    .attribute("reason", error.reason())
                    .attribute("remedy", error.remedy())
                    .build());
          }
        };
    try {
      questions.accept(
          message.children().stream().findFirst().orElse(Element.of("nothing")), reply);
    } catch (IllegalArgumentException e) {
      reply.fail(IpcError.badRequest(String.valueOf(e.getMessage())));
    }
  }

  private void step(PeerQuestionMachine.Event event, Optional<Element> payload) {
    Step<PeerQuestionMachine.State, PeerQuestionMachine.Effect> step = machine.step(state, event);
    state = step.state();
    for (PeerQuestionMachine.Effect effect : step.effects()) {
      switch (effect) {
        case PeerQuestionMachine.AnswerHere(String number) ->
            questions.accept(payload.orElseThrow(), take(number));
        case PeerQuestionMachine.Send(String number, NodeName node) ->
            multicast.accept(
                envelope("question", number, node).child(payload.orElseThrow()).build());
        case PeerQuestionMachine.PassAnswer(String number, NodeName node) ->
            pass(node, payload.orElseThrow(), take(number));
        case PeerQuestionMachine.FailAbsent(String number, NodeName node) ->
            take(number).fail(gone(node));
        case PeerQuestionMachine.FailBusy(String number) -> take(number).fail(TOO_MANY);
      }
    }
  }

  private ReplyDestination take(String number) {
    return Objects.requireNonNull(clients.remove(number));
  }

  private static void pass(NodeName sender, Element message, ReplyDestination client) {
    if (message.is("answer") && !message.children().isEmpty()) {
      client.reply(message.children().getFirst());
    } else {
      client.fail(
          new IpcError(
              message.attribute("code", "no-answer"),
              sender + ": " + message.attribute("reason", "it has not answered"),
              message.attribute("remedy", "")));
    }
  }

  private static Element.Builder envelope(String name, String number, NodeName node) {
    return Element.builder(name).attribute("number", number).attribute("node", node.value());
  }

  private static IpcError gone(NodeName node) {
    return new IpcError(
        "no-such-node",
        "the fencer of " + node + " cannot be asked",
        "see 'systole status'; a node with an older version cannot be asked either");
  }
}
