package io.systole.protocol.leadership;

import com.google.common.collect.ImmutableList;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;

/** The outputs of {@link Leadership}. */
public sealed interface LeadershipEffect {

  /** Copy the CIB of {@code source} to all replicas, and start the timer for the copy. */
  record Synchronise(Epoch round, NodeName source, ViewId replicas, TermDecision decision)
      implements LeadershipEffect {}

  record FailRound(Epoch round) implements LeadershipEffect {}

  /** Open a new round, although the given round has already finished. */
  record RepeatRound(Epoch round) implements LeadershipEffect {}

  /** Reject the current round so that the DC opens a new one: the list of nodes has changed. */
  record RefuseRound() implements LeadershipEffect {}

  /** Call an election, which detects members that do not answer and leads to a new round. */
  record CallElection() implements LeadershipEffect {}

  record ProposeConfiguration(ImmutableList<CibEdit> edits) implements LeadershipEffect {}

  /** Record that the node is expected to leave. */
  record LetGo(NodeName node) implements LeadershipEffect {}

  /** Publish anew how long this node's watchdog may take to reset the node. */
  record AnnounceWatchdog() implements LeadershipEffect {}

  record StoreVotes(Votes votes) implements LeadershipEffect {}

  record ReportVotes(VoteReport report) implements LeadershipEffect {}

  record StartHandoverTimer() implements LeadershipEffect {}

  record Leave(String reason) implements LeadershipEffect {}
}
