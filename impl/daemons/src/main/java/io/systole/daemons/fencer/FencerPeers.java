package io.systole.daemons.fencer;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.EngineListener;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcError;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.fencing.FencingHistory;
import io.systole.protocol.fencing.OperationId;
import io.systole.xml.Element;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Passes requests of this node's clients to the fencers of other nodes, and sends them what was
 * cleared. A fencer that does not join this group can fence all the same.
 *
 * <p>Messages: {@code <question number="" node="">}, {@code <answer number="" node="">}, each with
 * the question or the answer inside, {@code <refusal number="" node="" code="" reason=""
 * remedy=""/>} and {@code <history-cleared>}.
 */
final class FencerPeers implements EngineListener {

  static final String GROUP = "fence-questions";

  /** More questions at once are refused. */
  private static final int MAX_WAITING = 256;

  private final RoleContext context;
  private final BiConsumer<Element, Reply> questions;
  private final Consumer<Element> multicast;
  private final ClearedHistory cleared = new ClearedHistory();
  private final Map<String, Waiting> waiting = new TreeMap<>();
  private ImmutableSortedSet<NodeName> members = ImmutableSortedSet.of();
  private long asked;

  private record Waiting(NodeName node, Reply reply) {}

  /**
   * @param questions answers a question on this node
   * @param multicast sends to the group
   */
  FencerPeers(
      RoleContext context, BiConsumer<Element, Reply> questions, Consumer<Element> multicast) {
    this.context = context;
    this.questions = questions;
    this.multicast = multicast;
  }

  /** Has the node that the question names answer it; this one if it names none. */
  void ask(Element question, Reply reply) {
    NodeName node = question.attribute("node").map(NodeName::new).orElse(context.node());
    if (node.equals(context.node())) {
      questions.accept(question, reply);
    } else if (!members.contains(node)) {
      reply.fail(gone(node));
    } else if (waiting.size() >= MAX_WAITING) {
      reply.fail(
          new IpcError(
              "too-many-questions",
              MAX_WAITING + " questions to other fencers wait for an answer",
              "wait until some are answered"));
    } else {
      String number = context.incarnation() + "." + ++asked;
      waiting.put(number, new Waiting(node, reply));
      multicast.accept(envelope("question", number, node).child(question).build());
    }
  }

  /** The first other node that can be asked. */
  Optional<NodeName> anyOther() {
    return members.stream().filter(node -> !node.equals(context.node())).findFirst();
  }

  /** The history without what was cleared. */
  FencingHistory visible(FencingHistory history) {
    return cleared.visible(history);
  }

  /** Hides operations on all nodes. */
  void clear(ImmutableList<OperationId> operations) {
    cleared.add(operations);
    multicast.accept(ClearedHistory.write(operations));
  }

  @Override
  public void viewChanged(View view) {
    members = view.members();
    for (Map.Entry<String, Waiting> entry : ImmutableList.copyOf(waiting.entrySet())) {
      NodeName node = entry.getValue().node();
      if (!members.contains(node)) {
        waiting.remove(entry.getKey());
        entry.getValue().reply().fail(gone(node));
      }
    }
    if (!cleared.all().isEmpty()) {
      multicast.accept(ClearedHistory.write(cleared.all()));
    }
  }

  @Override
  public void delivered(NodeName sender, Element message) {
    switch (message.name()) {
      case "history-cleared" -> cleared.add(ClearedHistory.read(message));
      case "question" -> {
        if (message.attribute("node", "").equals(context.node().value())) {
          answer(sender, message);
        }
      }
      case "answer", "refusal" -> {
        if (message.attribute("node", "").equals(context.node().value())) {
          answered(sender, message);
        }
      }
      default ->
          context.log().warning(sender + " sent <" + message.name() + ">, which is not known here");
    }
  }

  @Override
  public void disconnected(String reason) {
    // The group of the fencing protocol is cut off with this one, and ends the process.
  }

  private void answer(NodeName sender, Element message) {
    String number = message.attribute("number", "");
    Reply reply =
        new Reply() {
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

  private void answered(NodeName sender, Element message) {
    Waiting known = waiting.get(message.attribute("number", ""));
    if (known == null || !known.node().equals(sender)) {
      return;
    }
    waiting.remove(message.attribute("number", ""));
    if (message.is("answer") && !message.children().isEmpty()) {
      known.reply().reply(message.children().getFirst());
    } else {
      known
          .reply()
          .fail(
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
