package io.systole.protocol.status;

import java.util.Optional;

/**
 * Warnings from a node's CIB manager, which {@code systole status} shows on every node.
 *
 * @param waiting the operations and commands whose changes wait for a term
 * @param setAside the versions of configurations that were set aside, until they are dismissed
 */
public record CibManagerWarnings(Optional<String> waiting, Optional<String> setAside) {

  static final CibManagerWarnings NONE = new CibManagerWarnings(Optional.empty(), Optional.empty());
}
