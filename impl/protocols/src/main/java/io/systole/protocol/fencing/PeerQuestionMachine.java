package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import java.util.Optional;

/**
 * Routes a client's question to the fencer of a given node, and decides which answer counts. A
 * question ends with that node's first answer, or when the node leaves. Specified in {@code
 * spec/requests}.
 */
public record PeerQuestionMachine(NodeName self)
    implements Machine<
        PeerQuestionMachine.State, PeerQuestionMachine.Event, PeerQuestionMachine.Effect> {

  /** The most questions that may be open at once. */
  public static final int MAX_WAITING = 256;

  /**
   * The open questions of one fencer.
   *
   * @param members the fencers that accept questions
   * @param waiting the node that was asked, by the number of each open question
   */
  public record State(
      ImmutableSortedSet<NodeName> members, ImmutableSortedMap<String, NodeName> waiting) {

    /** The state of a fencer that has just started. */
    public static final State INITIAL = new State(ImmutableSortedSet.of(), ImmutableSortedMap.of());
  }

  public sealed interface Event {}

  /** A client has a question for the fencer of {@code node}. {@code number} is a unique id. */
  public record Asked(String number, NodeName node) implements Event {}

  /** The set of fencers that accept questions has changed. */
  public record MembersChanged(ImmutableSortedSet<NodeName> members) implements Event {}

  /** A peer has answered or refused the question with the id {@code number}. */
  public record AnswerDelivered(String number, NodeName sender) implements Event {}

  public sealed interface Effect {}

  /** Answer the client's question locally, because it is addressed to this node. */
  public record AnswerHere(String number) implements Effect {}

  /** Send the client's question to the fencer of {@code node}. */
  public record Send(String number, NodeName node) implements Effect {}

  /** Pass the answer that came from {@code node} on to the client. */
  public record PassAnswer(String number, NodeName node) implements Effect {}

  /** Fail the client's question, because the fencer of {@code node} is not a member. */
  public record FailAbsent(String number, NodeName node) implements Effect {}

  /** Fail the question, because {@link #MAX_WAITING} questions are already open. */
  public record FailBusy(String number) implements Effect {}

  @Override
  public Step<State, Effect> step(State state, Event event) {
    return switch (event) {
      case Asked(String number, NodeName node) -> asked(state, number, node);
      case MembersChanged(var members) -> membersChanged(state, members);
      case AnswerDelivered(String number, NodeName sender) -> answered(state, number, sender);
    };
  }

  /** Another node whose fencer accepts questions: the one with the least name. */
  public Optional<NodeName> anyOther(State state) {
    return state.members().stream().filter(node -> !node.equals(self)).findFirst();
  }

  /** Answers a client's question, or sends it to {@code node}. Spec: {@code RequestsNode!Asked}. */
  private Step<State, Effect> asked(State state, String number, NodeName node) {
    if (node.equals(self)) {
      return Step.to(state, new AnswerHere(number));
    }
    if (!state.members().contains(node)) {
      return Step.to(state, new FailAbsent(number, node));
    }
    if (state.waiting().size() >= MAX_WAITING) {
      return Step.to(state, new FailBusy(number));
    }
    return Step.to(
        new State(state.members(), SortedCollections.with(state.waiting(), number, node)),
        new Send(number, node));
  }

  /** Fails the questions to nodes that have left. Spec: {@code RequestsNode!MembersChanged}. */
  private static Step<State, Effect> membersChanged(
      State state, ImmutableSortedSet<NodeName> members) {
    return Step.to(
        new State(
            members,
            ImmutableSortedMap.copyOf(Maps.filterValues(state.waiting(), members::contains))),
        state.waiting().entrySet().stream()
            .filter(open -> !members.contains(open.getValue()))
            .map(open -> new FailAbsent(open.getKey(), open.getValue()))
            .toList());
  }

  /** Passes on the answer of the asked node. Spec: {@code RequestsNode!AnswerDelivered}. */
  private static Step<State, Effect> answered(State state, String number, NodeName sender) {
    if (!state.waiting().containsKey(number)) {
      return Step.refuse(state, FenceRequestRefusal.NOT_WAITING);
    }
    if (!sender.equals(state.waiting().get(number))) {
      return Step.refuse(state, FenceRequestRefusal.NOT_ASKED);
    }
    return Step.to(
        new State(state.members(), SortedCollections.without(state.waiting(), number)),
        new PassAnswer(number, sender));
  }
}
