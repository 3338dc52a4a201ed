package io.systole.setup.report;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.ScriptRunner;
import io.systole.kernel.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Extra files for a report, and how to reach the other nodes.
 *
 * @param logFiles the log files to collect on each node, besides Systole's own
 * @param user the user to log in as, instead of the caller
 * @param command a command with its arguments to use in place of ssh; empty for ssh
 */
public record ReportSources(List<String> logFiles, Optional<String> user, List<String> command) {

  ScriptRunner shell(String node, String self) throws AdminException {
    NodeShell usual = NodeShell.of(node, self, NodeShell.BRIEF);
    if (NodeName.same(node, self)) {
      return usual;
    }
    List<String> ssh = usual.launcher().subList(0, usual.launcher().size() - 1);
    ImmutableList.Builder<String> launcher = ImmutableList.builder();
    launcher.addAll(command.isEmpty() ? ssh : command);
    launcher.add(user.map(name -> name + "@").orElse("") + node);
    return new NodeShell(node, launcher.build(), usual.limit());
  }

  String partOptions() {
    return logFiles.stream()
        .map(file -> " --logfile=" + ScriptRunner.quoted(file))
        .collect(Collectors.joining());
  }
}
