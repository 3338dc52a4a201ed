package io.systole.setup.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.ScriptRunner;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UninterruptibleStepRunnerTest {

  @Test
  void theLockIsPrivateAndAWaitIsReported(@TempDir Path folder) throws Exception {
    Path lock = Files.createFile(folder.resolve("lock"));
    Files.setPosixFilePermissions(lock, PosixFilePermissions.fromString("rw-r--r--"));
    Process holder = new ProcessBuilder("flock", lock.toString(), "sh", "-c", "echo; cat").start();
    assertEquals('\n', holder.getInputStream().read());
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream printer = new PrintStream(out, true, StandardCharsets.UTF_8);
    ScriptRunner releasing =
        (script, input) -> {
          ScriptRunner.Result result =
              NodeShell.local(NodeShell.BRIEF).run("export TMPDIR=/absent; " + script, input);
          holder.destroy();
          return result;
        };

    new UninterruptibleStepRunner(printer::println, lock).run(releasing, "true");

    assertTrue(out.toString(StandardCharsets.UTF_8).contains("waiting for an earlier step"));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(lock)));
  }
}
