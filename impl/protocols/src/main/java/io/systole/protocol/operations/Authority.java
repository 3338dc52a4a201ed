package io.systole.protocol.operations;

import io.systole.kernel.Epoch;
import java.util.Optional;

/**
 * The DC that a member obeys.
 *
 * @param seen the greatest epoch that it knows
 * @param confirmed the round that it has confirmed
 */
public record Authority(Epoch seen, Optional<Epoch> confirmed) {}
