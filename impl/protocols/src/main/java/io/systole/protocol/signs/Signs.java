package io.systole.protocol.signs;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;

/**
 * Detects a peer's controller that hangs. Corosync keeps a hung process in its group, and the
 * peer's supervisor may be unable to kill the process. So each controller sends a sign of life at
 * intervals. Older versions send no signs, and are not watched.
 *
 * <p>This controller measures time by counting its own signs as the engine delivers them back. A
 * pause of this controller or of the engine therefore makes no peer look silent. Spec: {@code
 * SignsNode}.
 *
 * @param patience after how many of this controller's signs a silent member is reported, and then
 *     reported again
 */
public record Signs(NodeName self, int patience)
    implements Machine<Signs.State, Signs.Event, Signs.Effect> {

  /**
   * The members of the view, and how long each has been silent.
   *
   * @param missed for each watched member, how many signs of life this controller has sent since
   *     that member's last message. Reporting the member as silent resets the count
   * @param underWay whether the engine has yet to deliver this controller's last sign of life
   */
  public record State(
      ImmutableSortedSet<NodeName> members,
      ImmutableSortedMap<NodeName, Integer> missed,
      boolean underWay) {
    public static final State INITIAL =
        new State(ImmutableSortedSet.of(), ImmutableSortedMap.of(), false);
  }

  public sealed interface Event {}

  public record IntervalPassed() implements Event {}

  public record MembersChanged(ImmutableSortedSet<NodeName> members) implements Event {}

  /** A message from any controller has arrived. {@code sign} is true for a sign of life. */
  public record MessageDelivered(NodeName sender, boolean sign) implements Event {}

  public sealed interface Effect {}

  public record SendSign() implements Effect {}

  public record ReportSilence(NodeName member) implements Effect {}

  @Override
  public Step<State, Effect> step(State state, Event event) {
    return switch (event) {
      case IntervalPassed _ -> send(state);
      case MembersChanged changed -> membersChanged(state, changed.members());
      case MessageDelivered message -> delivered(state, message);
    };
  }

  private static Step<State, Effect> send(State state) {
    return !state.underWay() && state.members().size() > 1
        ? Step.to(new State(state.members(), state.missed(), true), new SendSign())
        : Step.to(state);
  }

  /** Sends a sign of life at once to new members, which only then begin to watch this node. */
  private static Step<State, Effect> membersChanged(
      State state, ImmutableSortedSet<NodeName> members) {
    State fresh =
        new State(
            members,
            ImmutableSortedMap.copyOf(
                Maps.toMap(Sets.intersection(state.missed().keySet(), members), _ -> 0)),
            false);
    return state.members().containsAll(members) ? Step.to(fresh) : send(fresh);
  }

  private Step<State, Effect> delivered(State state, MessageDelivered message) {
    if (message.sender().equals(self)) {
      return message.sign() ? ownSignDelivered(state) : Step.to(state);
    }
    Integer missed = state.missed().get(message.sender());
    return (missed == null ? message.sign() : missed > 0)
        ? Step.to(
            new State(
                state.members(),
                SortedCollections.with(state.missed(), message.sender(), 0),
                state.underWay()))
        : Step.to(state);
  }

  private Step<State, Effect> ownSignDelivered(State state) {
    ImmutableSortedMap<NodeName, Integer> missed =
        ImmutableSortedMap.copyOfSorted(
            Maps.transformValues(state.missed(), count -> (count + 1) % patience));
    return Step.to(
        new State(state.members(), missed, false),
        Maps.filterValues(missed, count -> count == 0).keySet().stream()
            .<Effect>map(ReportSilence::new)
            .collect(ImmutableList.toImmutableList()));
  }
}
