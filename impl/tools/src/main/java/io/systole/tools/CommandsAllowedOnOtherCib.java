package io.systole.tools;

import com.google.common.collect.ImmutableSet;

/**
 * The commands that may run while environment variables redirect the CIB to a shadow copy, a file
 * or a server. All other commands are refused in that case, so that a newly added command cannot
 * change the live cluster by mistake.
 */
final class CommandsAllowedOnOtherCib {

  /** Commands that also work on a shadow CIB, a file or a server, through {@code CibAccess}. */
  static final ImmutableSet<String> ON_ANY_CIB =
      ImmutableSet.of(
          "acl delete",
          "acl group",
          "acl list",
          "acl role",
          "acl user",
          "alert create",
          "alert delete",
          "alert list",
          "apply",
          "cib create",
          "cib delete",
          "cib modify",
          "cib put",
          "cib query",
          "cib replace",
          "cib upgrade",
          "cluster check",
          "constraint add",
          "constraint delete",
          "constraint list",
          "constraint update",
          "diagram",
          "export",
          "fence-level add",
          "fence-level delete",
          "fence-level list",
          "node attribute",
          "node list",
          "node maintenance",
          "node ready",
          "node standby",
          "node unstandby",
          "options",
          "options set",
          "options unset",
          "plan",
          "rehearse",
          "resource ban",
          "resource cleanup",
          "resource clear",
          "resource clone",
          "resource create",
          "resource delete",
          "resource group",
          "resource list",
          "resource manage",
          "resource move",
          "resource refresh",
          "resource rename",
          "resource show",
          "resource start",
          "resource stop",
          "resource unclone",
          "resource ungroup",
          "resource unmanage",
          "resource update",
          "rule",
          "simulate",
          "status",
          "tag delete",
          "tag list",
          "tag set",
          "ticket activate",
          "ticket grant",
          "ticket list",
          "ticket revoke",
          "ticket standby",
          "why");

  /** Commands that do not touch a cluster's CIB, nodes or resources. */
  static final ImmutableSet<String> WITHOUT_CIB =
      ImmutableSet.of(
          "agent list",
          "agent show",
          "cluster status",
          "commit",
          "elect",
          "lock",
          "ready",
          "remote account",
          "trace conform",
          "trace diagram",
          "trace record",
          "trace replay",
          "trace validate",
          "upgrade",
          "verify",
          "watch");

  private CommandsAllowedOnOtherCib() {}

  static boolean contains(String words) {
    return ON_ANY_CIB.contains(words) || WITHOUT_CIB.contains(words);
  }
}
