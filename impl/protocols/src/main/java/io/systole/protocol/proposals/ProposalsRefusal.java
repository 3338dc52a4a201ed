package io.systole.protocol.proposals;

import io.systole.kernel.Refusal;

/** Why {@link Proposals} did not act on an event. */
public enum ProposalsRefusal implements Refusal {
  /** The answer is not to the proposal under way. */
  NOT_ASKED
}
