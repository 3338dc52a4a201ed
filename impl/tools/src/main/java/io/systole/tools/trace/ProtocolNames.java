package io.systole.tools.trace;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.conformance.Protocol;

/** Protocols on the command line. */
final class ProtocolNames {

  static final String ALL = "election, join, transition, cib or fencing";

  private ProtocolNames() {}

  static Protocol read(String word) throws AdminException {
    return Protocol.named(word)
        .orElseThrow(
            () -> AdminException.usage("there is no protocol '" + word + "'", "Name " + ALL + "."));
  }

  static AdminException unchecked(Exception cause) {
    return new AdminException(
        Kind.ERROR,
        "the specifications can't be evaluated: " + cause.getMessage(),
        "See that the folder for temporary files can be written.");
  }
}
