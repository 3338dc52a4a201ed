package io.systole.protocol.fencing;

import java.util.Optional;

/**
 * One device action of a fencing level.
 *
 * @param device the device that has to run the action; if absent, any device may
 * @param required whether the step must succeed. Turning a node on again need not succeed, since
 *     the node is safe by then.
 */
public record PlanStep(FencingAction action, Optional<String> device, boolean required) {}
