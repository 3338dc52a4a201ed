package io.systole.agents;

import io.systole.kernel.Task;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/**
 * The log file of one resource's agent ({@code HA_LOGFILE}). After each operation, the logged lines
 * move into the operation's result, and from there into the node's log with secrets hidden.
 * Standard error would not do: an agent's background process cannot keep writing to it, and {@code
 * 2>&1} in an agent would mix log lines into a command's output.
 */
public final class AgentLogFile {
  static final String VARIABLE = "HA_LOGFILE";

  static final int MAX_BYTES = 1 << 20;

  private static final String PREVIEW = ":preview";

  private final Path file;

  private AgentLogFile(Path file) {
    this.file = file;
  }

  /**
   * Returns the log file for a call. The validation of a planned change gets a separate file. A
   * monitor may run at the same time, and each call masks only its own secrets in the log.
   */
  static Optional<AgentLogFile> of(Path folder, AgentCall call) {
    return of(folder, call.resource() + (call.isPreview() ? PREVIEW : ""));
  }

  /** A resource's log file; empty if the folder is unusable. Creates no parent folders. */
  static Optional<AgentLogFile> of(Path folder, String resource) {
    if (!Files.isWritable(folder)) {
      try {
        Files.createDirectory(
            folder,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      } catch (IOException e) {
        // Another operation may just have created the folder.
        if (!Files.isWritable(folder)) {
          return Optional.empty();
        }
      }
    }
    return Optional.of(new AgentLogFile(folder.resolve(AgentCall.fileName(resource) + ".log")));
  }

  /** Empties oversized log files. An agent's children may log much between operations. */
  public static void trim(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        if (file.toFile().length() > MAX_BYTES) {
          Files.write(file, new byte[0]);
        }
      }
    }
  }

  Path path() {
    return file;
  }

  /**
   * Moves the lines of the agent's log file into the operation's standard error. The last line
   * there is shown as the reason for a failure. So a log that ends with an error goes last, and any
   * other log goes first.
   */
  CommandResult movedInto(CommandResult result, String action) {
    if (!Files.exists(file)) {
      return result;
    }
    boolean active =
        Task.of(action) != Task.STOP
            && !action.equals("meta-data")
            && !file.toString().endsWith(PREVIEW + ".log")
            && result.exitCode() != OcfExitCode.NOT_RUNNING.code();
    ProcessOutput logged = take(active, Command.KEPT_OUTPUT_BYTES);
    if (logged.text().isEmpty()) {
      return result;
    }
    String errors = result.errors().text();
    String last =
        AgentResultConverter.message(logged.text().lines().reduce("", (_, later) -> later));
    String text =
        last.startsWith("ERROR") || last.startsWith("CRIT")
            ? ended(errors) + logged.text()
            : ended(logged.text()) + errors;
    return result.with(
        result.output(), new ProcessOutput(text, logged.dropped() + result.errors().dropped()));
  }

  /**
   * Reads and empties the file. The file is deleted too, unless the resource is running: a running
   * resource's background process may still have the file open.
   */
  ProcessOutput take(boolean active, int keptBytes) {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      long size = channel.size();
      ByteBuffer tail = ByteBuffer.allocate((int) Math.min(size, keptBytes));
      long dropped = size - tail.capacity();
      int _ = channel.read(tail, dropped);
      channel.truncate(0);
      if (!active) {
        Files.deleteIfExists(file);
      }
      return new ProcessOutput(
          new String(tail.array(), 0, tail.position(), StandardCharsets.UTF_8), dropped);
    } catch (NoSuchFileException takenByAnotherCall) {
      return ProcessOutput.NONE;
    } catch (IOException e) {
      return new ProcessOutput("the agent's log can't be read: " + e + "\n", 0);
    }
  }

  private static String ended(String lines) {
    return lines.isEmpty() || lines.endsWith("\n") ? lines : lines + "\n";
  }
}
