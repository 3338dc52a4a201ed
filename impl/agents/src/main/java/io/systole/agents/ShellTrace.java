package io.systole.agents;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs a shell script with a trace ({@code set -x}). It uses bash, the only shell that can write
 * the trace to a separate file. On standard error, the trace would mix with output that the script
 * captures.
 *
 * @param file the trace file. With a pipe, a subshell that outlives the agent would die on a write
 */
record ShellTrace(ImmutableList<String> shell, AgentLogFile file) {

  /** The bytes of a trace that are kept, from its end. */
  private static final int KEPT_BYTES = 256 << 10;

  private static final String BASH = "/bin/bash";

  private static final Pattern SHEBANG =
      Pattern.compile("#! *(?:/usr)?/bin/(?:env +)?(ba|da|)sh(?: +(-[a-z]+))? *\n");

  private static final String SCRIPT =
      "exec 19>>\"$1\"; shift; BASH_XTRACEFD=19; "
          + "PS4='+ ${BASH_SOURCE:+${BASH_SOURCE##*/}}:$LINENO: '; set -x; . \"$0\"";

  /** Prepares a trace; empty unless the call asks for one and the agent is a shell script. */
  static Optional<ShellTrace> of(AgentCall call, Path program, Optional<Path> folder) {
    if (!call.limits().care().contains(Command.Care.TRACE) || !Files.isExecutable(Path.of(BASH))) {
      return Optional.empty();
    }
    Matcher first = SHEBANG.matcher(ProcessTable.text(program));
    if (!first.lookingAt()) {
      return Optional.empty();
    }
    ImmutableList.Builder<String> shell = ImmutableList.<String>builder().add(BASH);
    if (!first.group(1).equals("ba")) {
      shell.add("--posix");
    }
    if (first.group(1).equals("da") || (first.group(1).isEmpty() && !isBash(Path.of("/bin/sh")))) {
      // The script is written for a shell such as dash, whose echo interprets escapes.
      shell.add("-O", "xpg_echo");
    }
    Optional.ofNullable(first.group(2)).ifPresent(shell::add);
    return folder
        .flatMap(logs -> AgentLogFile.of(logs, call.resource() + ":trace"))
        .map(file -> new ShellTrace(shell.add("-c", SCRIPT, program.toString()).build(), file));
  }

  ImmutableList<String> argv(String action) {
    return ImmutableList.<String>builder()
        .addAll(shell)
        .add(file.path().toString(), action)
        .build();
  }

  CommandResult movedInto(CommandResult result) {
    return result.with(file.take(/* active= */ true, KEPT_BYTES), result.errors());
  }

  private static boolean isBash(Path shell) {
    try {
      return Files.isSameFile(shell, Path.of(BASH));
    } catch (IOException missing) {
      return false;
    }
  }
}
