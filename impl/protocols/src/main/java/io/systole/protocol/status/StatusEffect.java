package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.Ending;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.xml.Element;
import java.util.Optional;

/** The outputs of {@link Status}. */
public sealed interface StatusEffect {

  /** An event for {@link Proposals}. */
  record Queue(ProposalsEvent event) implements StatusEffect {}

  /** Propose edits of the configuration, if this DC has a term. */
  record Configure(ImmutableList<CibEdit> edits) implements StatusEffect {}

  /** Set a node attribute, or remove it. The value {@code value++} adds one. */
  record UpdateAttribute(NodeName node, String name, Optional<String> value)
      implements StatusEffect {}

  record PurgeAttributes(NodeName node) implements StatusEffect {}

  /** An event for the planner: a reason to plan, or an attribute that a plan has to see. */
  record Plan(PlannerEvent event) implements StatusEffect {}

  /** An event for the ledger. */
  record UpdateLedger(LedgerEvent event) implements StatusEffect {}

  /** Let a new entry of a history have its effects. The earlier ones may have ended the plan. */
  record PassResult(SeenResult result) implements StatusEffect {}

  /** The CIB has the end of a notification. */
  record EndNotification(TransitionKey key, Ending ending) implements StatusEffect {}

  record AskHistory() implements StatusEffect {}

  /** Have this node's executor forget a failure that was cleaned up. */
  record ForgetFailure(NodeName node, String resource, Element failure) implements StatusEffect {}

  record PushDevices(Epoch epoch, Element devices) implements StatusEffect {}

  /** The fencer has received devices with which the fencing of absent nodes may succeed. */
  record FenceAgain(ImmutableSortedSet<NodeName> absent, boolean plannable)
      implements StatusEffect {}

  /** The pause grows with the failures in a row. */
  record StartDeviceRetry(String device, int failures) implements StatusEffect {}

  record StartDiskGrace() implements StatusEffect {}
}
