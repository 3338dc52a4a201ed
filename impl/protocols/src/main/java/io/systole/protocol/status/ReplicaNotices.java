package io.systole.protocol.status;

import java.util.Optional;

/**
 * Notices from a node's replica, which the cluster status shows on every node.
 *
 * @param waiting the operations and commands whose changes wait for a term
 * @param setAside the versions of configurations that were set aside, until they are dismissed
 */
public record ReplicaNotices(Optional<String> waiting, Optional<String> setAside) {

  static final ReplicaNotices NONE = new ReplicaNotices(Optional.empty(), Optional.empty());
}
