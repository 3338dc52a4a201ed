package io.systole.agents;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs an agent's shell script with {@code set -x}. Only bash can write the trace to a separate
 * file, so bash is used. On standard error, the trace would mix with output that the script
 * captures.
 *
 * @param file the trace file. A pipe would not do: a subshell that outlives the agent would die
 *     when it writes to the closed pipe
 */
record ShellTrace(ImmutableList<String> shell, AgentLogFile file) {

  /** Only this many bytes at the end of a trace are kept. */
  private static final int KEPT_BYTES = 256 << 10;

  private static final String BASH = "/bin/bash";

  private static final Pattern SHEBANG =
      Pattern.compile("#! *(?:/usr)?/bin/(?:env +)?(ba|da|)sh(?: +(-[a-z]+))? *\n");

  private static final String SCRIPT =
      "exec 19>>\"$1\"; shift; BASH_XTRACEFD=19; "
          + "PS4='+ ${BASH_SOURCE:+${BASH_SOURCE##*/}}:$LINENO: '; set -x; . \"$0\"";

  /** Prepares to trace an agent; empty if no trace is wanted or the agent is no shell script. */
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
      // Make bash's echo interpret escapes, as the script expects from a shell such as dash.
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
