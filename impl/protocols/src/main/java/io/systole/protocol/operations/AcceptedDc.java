package io.systole.protocol.operations;

import io.systole.kernel.Epoch;
import java.util.Optional;

/**
 * The DC that a member obeys.
 *
 * @param seen the greatest epoch that the member knows
 * @param confirmed the round that the member has confirmed
 */
public record AcceptedDc(Epoch seen, Optional<Epoch> confirmed) {}
