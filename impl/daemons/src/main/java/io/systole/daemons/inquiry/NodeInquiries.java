package io.systole.daemons.inquiry;

import com.google.common.collect.ImmutableSet;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.NodeName;
import io.systole.node.validation.AgentValidationCall;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Asks nodes a question in the controllers' group, and collects their answers. The controller's
 * machine sees none of these messages. Only the event loop may use this.
 *
 * <p>The asking node sends {@code <inquiry>}. Each named node sends {@code <inquiry-accepted>} at
 * once and {@code <inquiry-answer>} later. A node that does not accept, such as one of an older
 * version, is given up on quickly.
 */
public final class NodeInquiries {

  private static final Duration ACCEPTANCE = Duration.ofSeconds(3);

  /** The longest wait for an answer. It exceeds the timeouts in {@link LocalInquiryHandler}. */
  private static final Duration ANSWER = Duration.ofSeconds(50);

  private static final int MAX_OPEN = 8;

  private static final String QUESTION = "inquiry";
  private static final String ACCEPTED = "inquiry-accepted";
  private static final String ANSWERED = "inquiry-answer";

  /**
   * Marks an inquiry whose sender has checked the user's rights. Nodes ignore questions that run or
   * trace agents unless they have this XML attribute, because version 0.2.0 forwards them
   * unchecked.
   */
  private static final String PERMITTED = "permitted";

  private static final ImmutableSet<String> MESSAGES =
      ImmutableSet.of(QUESTION, ACCEPTED, ANSWERED);

  private final RoleContext context;
  private final Consumer<Element> multicast;
  private final Answerer answerer;
  private final Map<String, Open> open = new HashMap<>();
  private Set<NodeName> members = Set.of();
  private long asked;

  /** Answers a question for this node. */
  @FunctionalInterface
  public interface Answerer {

    /** Passes the answer or a {@link #failure} to {@code receiver} once, on the loop. */
    void answer(Element question, Consumer<Element> receiver);
  }

  public NodeInquiries(RoleContext context, Consumer<Element> multicast, Answerer answerer) {
    this.context = context;
    this.multicast = multicast;
    this.answerer = answerer;
  }

  /** The element that a node returns when it cannot answer. */
  public static Element failure(String reason) {
    return Element.of("no-answer", "reason", reason);
  }

  /** Sends a client's question to the nodes that it names, and replies with their answers. */
  public void requested(IpcRequest request) {
    Optional<Element> question =
        request.body().children().stream().filter(child -> !child.is("node")).findFirst();
    List<String> names =
        request.body().children("node").stream().map(one -> one.attribute("name", "")).toList();
    if (question.isEmpty() || names.isEmpty()) {
      request.fail(IpcError.badRequest("<ask-nodes> needs a question and a <node>"));
    } else if (concernsAgents(question.get()) != request.body().is(AgentValidationCall.REQUEST)) {
      request.fail(
          IpcError.badRequest("<validations> and <agent-trace> are the questions of <ask-agents>"));
    } else if (question.get().is(AgentValidationCall.QUESTION)
        && question.get().children().size() > AgentValidationCall.MAX_CALLS) {
      request.fail(
          IpcError.badRequest("there are more than " + AgentValidationCall.MAX_CALLS + " calls"));
    } else if (open.size() >= MAX_OPEN) {
      request.fail(
          new IpcError("busy", MAX_OPEN + " questions wait for answers already", "try again"));
    } else {
      Open inquiry =
          new Open(context.node() + "-" + context.incarnation() + "-" + ++asked, request);
      open.put(inquiry.id, inquiry);
      inquiry.begin(question.get(), names);
    }
  }

  /** Handles a message of the group. Returns false if it belongs to no inquiry. */
  public boolean delivered(NodeName sender, Element message) {
    if (!MESSAGES.contains(message.name())) {
      return false;
    }
    Open inquiry = open.get(message.id());
    if (message.is(QUESTION)) {
      answerIfAsked(message);
    } else if (inquiry != null && message.is(ACCEPTED)) {
      inquiry.accepted.add(sender);
    } else if (inquiry != null && !message.children().isEmpty()) {
      inquiry.answered(sender, message.children().getFirst());
    }
    return true;
  }

  public void membersChanged(Set<NodeName> now) {
    members = now;
    for (Open inquiry : List.copyOf(open.values())) {
      inquiry.giveUp(withSelf(now), "it has left the cluster");
    }
  }

  private void answerIfAsked(Element message) {
    boolean named =
        message.children("node").stream()
            .anyMatch(one -> one.attribute("name", "").equals(context.node().value()));
    if (named && (message.has(PERMITTED) || !concernsAgents(message.children().getFirst()))) {
      multicast.accept(Element.of(ACCEPTED, "id", message.id()));
      answerer.answer(
          message.children().getFirst(),
          answer -> multicast.accept(Element.of(ANSWERED, "id", message.id()).plus(answer)));
    }
  }

  private static boolean concernsAgents(Element question) {
    return question.is(AgentValidationCall.QUESTION) || question.is("agent-trace");
  }

  private Set<NodeName> withSelf(Set<NodeName> nodes) {
    Set<NodeName> all = new TreeSet<>(nodes);
    all.add(context.node());
    return all;
  }

  private final class Open {

    final String id;
    final Set<NodeName> accepted = new TreeSet<>();
    private final IpcRequest request;

    /** Maps each node that has not answered yet to its name as the client spelled it. */
    private final Map<NodeName, String> awaited = new TreeMap<>();

    private final Map<String, Element> answers = new TreeMap<>();
    private final List<EventLoop.Timer> timers = new ArrayList<>();

    Open(String id, IpcRequest request) {
      this.id = id;
      this.request = request;
    }

    void begin(Element question, List<String> names) {
      for (String name : names) {
        withSelf(members).stream()
            .filter(member -> NodeName.same(member.value(), name))
            .findFirst()
            .ifPresentOrElse(
                member -> awaited.put(member, name),
                () -> note(name, failure("it is no member of the cluster now")));
      }
      Element message = Element.of(QUESTION, "id", id, PERMITTED, "true").plus(question);
      for (NodeName node : awaited.keySet()) {
        if (!node.equals(context.node())) {
          message = message.plus(Element.of("node", "name", node.value()));
        }
      }
      if (message.child("node").isPresent()) {
        multicast.accept(message);
      }
      after(
          ACCEPTANCE,
          () -> giveUp(withSelf(accepted), "it does not react; it may run an older version"));
      after(
          ANSWER,
          () -> giveUp(Set.of(), "it has not answered within " + ANSWER.toSeconds() + " s"));
      if (awaited.containsKey(context.node())) {
        answerer.answer(question, answer -> answered(context.node(), answer));
      }
      replyIfComplete();
    }

    void answered(NodeName node, Element answer) {
      String name = awaited.remove(node);
      if (name != null) {
        note(name, answer);
        replyIfComplete();
      }
    }

    void giveUp(Set<NodeName> except, String reason) {
      for (NodeName node : List.copyOf(awaited.keySet())) {
        if (!except.contains(node)) {
          answered(node, failure(reason));
        }
      }
    }

    private void after(Duration delay, Runnable handler) {
      timers.add(context.loop().after(delay, QUESTION, handler));
    }

    private void note(String node, Element answer) {
      answers.put(
          node,
          Element.builder("answer")
              .attribute("node", node)
              .attribute("received-millis", context.platform().nowMillis())
              .child(answer)
              .build());
    }

    private void replyIfComplete() {
      if (awaited.isEmpty() && open.remove(id) != null) {
        timers.forEach(EventLoop.Timer::cancel);
        request.reply(Element.of("answers").withChildren(answers.values()));
      }
    }
  }
}
