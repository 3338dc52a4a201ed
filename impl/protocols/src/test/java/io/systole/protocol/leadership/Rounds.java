package io.systole.protocol.leadership;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import java.time.Duration;
import java.util.Optional;

/** The facts of rounds of the DC {@code n1}. A set of nodes is written as its digits. */
final class Rounds {
  static final NodeName SELF = new NodeName("n1");

  private Rounds() {}

  static ImmutableSortedSet<NodeName> nodes(String digits) {
    return ImmutableSortedSet.copyOf(
        digits.chars().mapToObj(digit -> new NodeName("n" + (char) digit)).toList());
  }

  static NodeList listed(String digits) {
    return new NodeList(
        ImmutableSortedMap.copyOf(Maps.toMap(nodes(digits), NodeName::value)),
        false,
        Duration.ZERO);
  }

  static View view(String reachable, String members, int quorum, boolean quorate) {
    return new View(new ViewId(1, SELF), nodes(reachable), nodes(members), quorum, quorate);
  }

  /** All members have requested to join. */
  static RoundFacts roundFacts(View view, String down, String withoutDisk) {
    return new RoundFacts(
        view,
        view.members(),
        new RoundFacts.Peers(nodes(""), nodes(down), nodes(""), nodes(""), nodes(withoutDisk)),
        new RoundFacts.Choices(false, false, false),
        true,
        Optional.empty());
  }

  /** The votes after that of {@code owner} has moved once. */
  static Votes moved(String owner, String holder) {
    return Votes.NONE.moved(nodes(owner).first(), nodes(holder).first());
  }

  static LeadershipState knowing(Votes votes, String reporters) {
    VoteReport report = new VoteReport(votes, false, false);
    return LeadershipState.NONE.with(
        VoteState.of(Optional.of(votes))
            .withReports(ImmutableSortedMap.copyOf(Maps.toMap(nodes(reporters), _ -> report))));
  }
}
