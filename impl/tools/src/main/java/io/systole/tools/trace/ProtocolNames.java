package io.systole.tools.trace;

import io.systole.conformance.Protocol;
import io.systole.tools.ExitCode;
import io.systole.tools.ToolException;

/** Protocols on the command line. */
final class ProtocolNames {

  static final String ALL = "election, join, transition, cib or fencing";

  private ProtocolNames() {}

  static Protocol read(String word) throws ToolException {
    return Protocol.named(word)
        .orElseThrow(
            () -> ToolException.usage("there is no protocol '" + word + "'", "Name " + ALL + "."));
  }

  static ToolException unchecked(Exception cause) {
    return new ToolException(
        ExitCode.ERROR,
        "the specifications can't be evaluated: " + cause.getMessage(),
        "See that the folder for temporary files can be written.");
  }
}
