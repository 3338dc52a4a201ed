package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.LedgerEntryOutcome;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.OutstandingResults;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.xml.Element;
import java.util.Optional;

/** The outputs of {@link Status}. */
public sealed interface StatusEffect {

  /** Propose edits. The subject is the node that the edits are about, or empty. */
  record Propose(EditPurpose purpose, String subject, ImmutableList<CibEdit> edits)
      implements StatusEffect {}

  static StatusEffect upkeep(ImmutableList<CibEdit> edits) {
    return new Propose(EditPurpose.UPKEEP, "", edits);
  }

  /** Propose the executor's results. If more are due soon, they may all be batched together. */
  record ProposeResults(ImmutableList<CibEdit> edits, Optional<OutstandingResults> further)
      implements StatusEffect {}

  /** Drop the results that wait to be proposed. This node's whole history follows. */
  record DropResults() implements StatusEffect {}

  /** The cluster's CIB has given this node a new id. Use it in the results still queued. */
  record RenumberResults(String old, String id) implements StatusEffect {}

  /** Propose edits of the configuration, if this DC has a term. */
  record Configure(ImmutableList<CibEdit> edits) implements StatusEffect {}

  /** Set a node attribute, or remove it. The value {@code value++} adds one. */
  record UpdateAttribute(NodeName node, String name, Optional<String> value)
      implements StatusEffect {}

  record PurgeAttributes(NodeName node) implements StatusEffect {}

  /** Pass an event to the planner, such as a reason to plan again. */
  record Plan(PlannerEvent event) implements StatusEffect {}

  record UpdateLedger(LedgerEvent event) implements StatusEffect {}

  /** Pass a new result to the planner and the ledger, even if the plan has been dropped. */
  record PassResult(ResultInCib result) implements StatusEffect {}

  /** End a notification's ledger entry, because the CIB now has the notification's result. */
  record EndNotification(TransitionKey key, LedgerEntryOutcome ending) implements StatusEffect {}

  record AskHistory() implements StatusEffect {}

  /** Make this node's executor forget a failure that was cleaned up. */
  record ForgetFailure(NodeName node, String resource, Element failure) implements StatusEffect {}

  record PushDevices(Epoch epoch, Element devices) implements StatusEffect {}

  /** Retry the fencing of absent nodes, because the devices' configuration has changed. */
  record FenceAgain(ImmutableSortedSet<NodeName> absent, boolean plannable)
      implements StatusEffect {}

  /** Start the timer that gives a node's failed disk time to recover. */
  record StartDiskGrace() implements StatusEffect {}
}
