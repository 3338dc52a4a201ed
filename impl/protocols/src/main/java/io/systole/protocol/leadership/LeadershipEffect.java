package io.systole.protocol.leadership;

import com.google.common.collect.ImmutableList;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;

/** The outputs of {@link Leadership}. */
public sealed interface LeadershipEffect {

  /** Make the CIB of {@code source} everybody's, and time that. */
  record Synchronise(Epoch round, NodeName source, ViewId replicas, Mandate mandate)
      implements LeadershipEffect {}

  record FailRound(Epoch round) implements LeadershipEffect {}

  /** Replace a complete round by a new one. */
  record RepeatRound(Epoch round) implements LeadershipEffect {}

  /** The round in which this node takes part has counted the votes of other nodes. */
  record RefuseRound() implements LeadershipEffect {}

  /** An election shows who is silent, and leads to a new round. */
  record CallElection() implements LeadershipEffect {}

  record ProposeConfiguration(ImmutableList<CibEdit> edits) implements LeadershipEffect {}

  /** Record that the node is expected to go. */
  record LetGo(NodeName node) implements LeadershipEffect {}

  /** The time until this node's watchdog resets it may be another. */
  record AnnounceWatchdog() implements LeadershipEffect {}

  record StoreVotes(Votes votes) implements LeadershipEffect {}

  record ReportVotes(VoteReport report) implements LeadershipEffect {}

  record StartHandoverTimer() implements LeadershipEffect {}

  record Leave(String reason) implements LeadershipEffect {}
}
