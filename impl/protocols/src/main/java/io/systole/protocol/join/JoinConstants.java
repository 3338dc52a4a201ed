package io.systole.protocol.join;

import io.systole.kernel.NodeName;

/**
 * The fixed settings of a join machine.
 *
 * @param version the version of the controller protocol that this node uses
 */
public record JoinConstants(NodeName self, int version) {}
