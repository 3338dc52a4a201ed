/**
 * Keys, locks and commits for applications on the nodes of a cluster.
 *
 * {@snippet :
 * try (Coordinator store = new Coordinator(Coordinator.SOCKET);
 *     Lease lease = Lease.grant(store, Duration.ofSeconds(10));
 *     ClusterLock lock = ClusterLock.acquire(lease, "backup", "node1", Duration.ofMinutes(1))) {
 *   lease.lost().thenRun(backup::cancel);
 *   backup.run(lock.token());
 * }
 * }
 */
@NullMarked
package io.systole.client;

import org.jspecify.annotations.NullMarked;
