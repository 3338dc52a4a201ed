package io.systole.agents;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.agents.CommandResult.Ending;
import io.systole.kernel.AgentName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Task;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

/**
 * Runs the scripts of System V init as agents of the class {@code lsb}. They know no parameters,
 * and their exit codes differ from those of OCF.
 *
 * <p>Source: Linux Standard Base Core 5.0, chapter "Init Script Actions".
 */
final class InitScripts {

  /** The supported actions. For any other action, an init script would only print its usage. */
  private static final ImmutableSortedSet<String> ACTIONS =
      ImmutableSortedSet.of(
          "start", "stop", "status", "monitor", "restart", "reload", "force-reload");

  /** Pacemaker, unlike the LSB, reads this exit code of {@code status} as "not installed". */
  private static final int STATUS_NOT_INSTALLED = 150;

  private static final int STATUS_NO_PRIVILEGES = 151;

  private final Path folder;
  private final CommandRunner commands;
  private final ImmutableSortedMap<String, String> environment;

  InitScripts(AgentSettings settings, CommandRunner commands) {
    this.folder = settings.services().initScripts();
    this.environment = AgentEnvironment.common(settings);
    this.commands = commands;
  }

  boolean has(String name) {
    return AgentName.isSafe(name) && Files.isRegularFile(folder.resolve(name));
  }

  ImmutableSortedSet<String> installed() {
    ImmutableSortedSet.Builder<String> names = ImmutableSortedSet.naturalOrder();
    try (DirectoryStream<Path> scripts = Files.newDirectoryStream(folder)) {
      for (Path script : scripts) {
        String name = String.valueOf(script.getFileName());
        if (has(name) && Files.isExecutable(script)) {
          names.add(name);
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      // No scripts to list: many nodes lack the folder of init scripts.
    }
    return names.build();
  }

  AgentRun start(AgentCall call) {
    String name = call.agent().type();
    if (!has(name)) {
      return AgentRunner.notInstalled(
          String.format(
              Locale.ROOT, "script %s of resource %s is not in %s", name, call.resource(), folder));
    }
    Path script = folder.resolve(name);
    if (call.action().equals("meta-data")) {
      return AgentRun.ended(metadata(name, script));
    }
    if (!ACTIONS.contains(call.action())) {
      return AgentRun.ended(
          AgentResult.notRun(
              OperationStatus.DONE,
              OcfExitCode.UNIMPLEMENTED,
              "init scripts have no action " + call.action()));
    }
    if (!Files.isExecutable(script)) {
      return AgentRun.ended(
          AgentResult.notRun(
              OperationStatus.ERROR,
              OcfExitCode.INSUFFICIENT_PRIVILEGES,
              script + " may not be executed; give it mode 755"));
    }
    String action = call.task() == Task.MONITOR ? "status" : call.action();
    CommandRun run =
        commands.start(
            new Command(
                ImmutableList.of(script.toString(), action),
                call.mark().isEmpty()
                    ? environment
                    : SortedCollections.with(environment, AgentCall.MARK, call.mark()),
                "",
                call.limits()));
    String what =
        String.format(Locale.ROOT, "%s of %s (%s)", call.action(), call.resource(), call.agent());
    return new AgentRun(run.result().thenApply(result -> judge(result, action, what)), run::cancel);
  }

  private static AgentResult metadata(String name, Path script) {
    try {
      // Unlike Files.readString, this does not fail on bytes that are not valid UTF-8.
      String text = new String(Files.readAllBytes(script), StandardCharsets.UTF_8);
      String document = Xml.writeIndented(InitScriptHeader.of(text).metadata(name));
      return new AgentResult(
          OperationStatus.DONE,
          OcfExitCode.OK.code(),
          "",
          new ProcessOutput(document, 0),
          ProcessOutput.NONE,
          Duration.ZERO);
    } catch (IOException e) {
      return AgentResult.notRun(
          OperationStatus.ERROR, OcfExitCode.INSUFFICIENT_PRIVILEGES, "can't read " + e);
    }
  }

  private static AgentResult judge(CommandResult command, String action, String what) {
    boolean isStatus = action.equals("status");
    int code = command.exitCode();
    if (command.ending() == Ending.EXITED && isStatus && code == STATUS_NOT_INSTALLED) {
      return with(command, OcfExitCode.NOT_INSTALLED, "the service is not installed");
    }
    if (command.ending() == Ending.EXITED && isStatus && code == STATUS_NO_PRIVILEGES) {
      return with(
          command, OcfExitCode.INSUFFICIENT_PRIVILEGES, "the status may not be read by this user");
    }
    AgentResult result = AgentResultConverter.of(command, what);
    if (result.status() != OperationStatus.DONE) {
      return result;
    }
    return isStatus ? status(command) : changed(command, action);
  }

  /** Maps the exit code of {@code status} to OCF. The codes 1 and 2 mean that the service died. */
  private static AgentResult status(CommandResult command) {
    return switch (command.exitCode()) {
      case 0 -> with(command, OcfExitCode.OK, "");
      case 1 -> with(command, OcfExitCode.NOT_RUNNING, "it died and left its PID file");
      case 2 -> with(command, OcfExitCode.NOT_RUNNING, "it died and left its lock file");
      case 3 -> with(command, OcfExitCode.NOT_RUNNING, "");
      default ->
          with(
              command,
              OcfExitCode.ERROR,
              "the script does not know its status (exit code " + command.exitCode() + ")");
    };
  }

  /** Maps the exit code of any action but {@code status}. LSB and OCF share the codes 0 to 7. */
  private static AgentResult changed(CommandResult command, String action) {
    int code = command.exitCode();
    if (code == OcfExitCode.OK.code()
        || (Task.of(action) == Task.STOP && code == OcfExitCode.NOT_RUNNING.code())) {
      return with(command, OcfExitCode.OK, "");
    }
    OcfExitCode meaning =
        code <= OcfExitCode.NOT_RUNNING.code()
            ? OcfExitCode.of(code).orElse(OcfExitCode.ERROR)
            : OcfExitCode.ERROR;
    return with(command, meaning, command.errors().lastLine());
  }

  private static AgentResult with(CommandResult command, OcfExitCode code, String reason) {
    return new AgentResult(
        OperationStatus.DONE,
        code.code(),
        reason,
        command.output(),
        command.errors(),
        command.took());
  }
}
