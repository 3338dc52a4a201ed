package io.systole.protocol.join;

import io.systole.kernel.NodeName;

/**
 * The fixed settings of a join machine.
 *
 * @param version of the controllers' messages that this node speaks
 */
public record JoinConstants(NodeName self, int version) {}
