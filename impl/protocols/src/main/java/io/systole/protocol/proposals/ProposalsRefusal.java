package io.systole.protocol.proposals;

import io.systole.kernel.Refusal;

/** Why {@link Proposals} did not act on an event. */
public enum ProposalsRefusal implements Refusal {
  /** The CIB manager's answer does not belong to the proposal that is under way. */
  NOT_ASKED
}
