package io.systole.simulation;

import com.google.common.collect.ImmutableList;

/** Starts the daemons of a node during one boot, and starts them again when they end. */
interface NodeManager {

  void start();

  /** The process of a role is killed, or ends by an error. Its agents go on. */
  void kill(Role role);

  /** A role ends because it can't work as it is configured. */
  void refuse(Role role);

  /** The node leaves the cluster, and then its daemons end. */
  void stopInOrder();

  /** Another build is installed. */
  void replace();

  /** The roles that share a process with this one, and the role itself. */
  ImmutableList<Role> processOf(Role role);
}
