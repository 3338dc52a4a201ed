package io.systole.tools.trace;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.conformance.Protocol;

/** Parses the names of protocols on the command line. */
final class ProtocolNames {

  static final String ALL = "election, join, transition, cib or fencing";

  static final String TRACED = "election, join, transition, cib, fencing, ledger or nodes";

  private ProtocolNames() {}

  static Protocol read(String word) throws AdminException {
    return Protocol.named(word).orElseThrow(() -> unknown(word, TRACED));
  }

  /** Parses the name of a protocol that the conformance suite covers. */
  static Protocol inSuite(String word) throws AdminException {
    return Protocol.named(word)
        .filter(Protocol.IN_SUITE::contains)
        .orElseThrow(() -> unknown(word, ALL));
  }

  private static AdminException unknown(String word, String known) {
    return AdminException.usage("there is no protocol '" + word + "'", "Name " + known + ".");
  }

  static AdminException unchecked(Exception cause) {
    return new AdminException(
        Kind.ERROR,
        "the specifications can't be evaluated: " + cause.getMessage(),
        "See that the folder for temporary files can be written.");
  }
}
