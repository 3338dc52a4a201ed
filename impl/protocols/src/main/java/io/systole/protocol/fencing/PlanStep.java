package io.systole.protocol.fencing;

import java.util.Optional;

/**
 * One device action of a fencing level.
 *
 * @param device the device that has to run the action; if absent, any device may
 * @param required whether the step must succeed. The {@code on} of a reboot need not, since the
 *     node was safe as soon as it was off.
 */
public record PlanStep(FencingAction action, Optional<String> device, boolean required) {}
