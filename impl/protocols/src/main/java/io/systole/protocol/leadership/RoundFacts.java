package io.systole.protocol.leadership;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import java.util.Optional;

/**
 * The facts from the controller's other state machines that decide whether a round begins a term.
 *
 * @param present the members that have requested to join
 * @param synchronised whether this node's replica accepts changes
 * @param replicas the view of the replicas, if this node's replica has reported it
 */
public record RoundFacts(
    View view,
    ImmutableSortedSet<NodeName> present,
    Peers peers,
    Choices choices,
    boolean synchronised,
    Optional<ViewId> replicas) {

  /**
   * The states of the nodes.
   *
   * @param givenUp the nodes whose controller did not come back in time
   * @param withoutDisk the nodes of the view whose replica can't store the CIB
   */
  public record Peers(
      ImmutableSortedSet<NodeName> expectedUp,
      ImmutableSortedSet<NodeName> expectedDown,
      ImmutableSortedSet<NodeName> fenced,
      ImmutableSortedSet<NodeName> givenUp,
      ImmutableSortedSet<NodeName> withoutDisk) {}

  /**
   * The cluster options that apply when quorum is lost, or a lost node is not fenced yet.
   *
   * @param freezes whether the options have {@code no-quorum-policy=freeze}
   * @param needsNoFencing whether the configuration may be changed before lost nodes are fenced
   */
  public record Choices(boolean ignoresQuorum, boolean freezes, boolean needsNoFencing) {

    public static Choices of(OptionValues options) {
      String policy = options.choice(ClusterOption.NO_QUORUM_POLICY);
      return new Choices(
          policy.equals("ignore"),
          policy.equals("freeze"),
          !options.flag(ClusterOption.FENCING_ENABLED)
              || options.flag(ClusterOption.CHANGES_BEFORE_FENCING));
    }
  }
}
