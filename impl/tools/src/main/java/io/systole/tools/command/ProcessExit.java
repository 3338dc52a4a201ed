package io.systole.tools.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;

/** Exits the JVM after a command, with an error if its output could not be written. */
public final class ProcessExit {
  private static final Path OUTPUT = Path.of("/proc/self/fd/1");

  private ProcessExit() {}

  public static void with(String program, ExitCode code) {
    if (System.out.checkError() && code == ExitCode.OK && isOutputWanted()) {
      System.err.println(program + ": cannot write the output; the disk may be full");
      System.exit(ExitCode.ERROR.status());
    }
    System.exit(code.status());
  }

  /** Whether a failed write is an error. It is not for a pipe, which {@code head} may close. */
  private static boolean isOutputWanted() {
    try {
      return Files.readSymbolicLink(OUTPUT).isAbsolute()
          && Files.getPosixFilePermissions(OUTPUT, LinkOption.NOFOLLOW_LINKS)
              .contains(PosixFilePermission.OWNER_WRITE);
    } catch (IOException unknown) {
      return true;
    }
  }
}
