package io.systole.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ProcessReplacementTest {

  /** A program that becomes a shell, which prints its own id and what else is open. */
  static final class Predecessor {

    private Predecessor() {}

    public static void main(String[] arguments) throws IOException {
      try (FileInputStream held = new FileInputStream("/dev/null")) {
        System.out.println(ProcessHandle.current().pid() + " " + held.read());
        new ProcessReplacement(ImmutableList.of("/bin/sh", "-c", arguments[0], "sh", "a b"))
            .begin();
      }
    }
  }

  @Test
  void theNextProgramHasTheSameProcessAndNothingElseOfIt() throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Predecessor.class.getName(),
                "echo $$ $1; ls /proc/$$/fd; exit")
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().remove("LD_PRELOAD"); // libfaketime opens a file in each program
    Process process = builder.start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertEquals(0, process.waitFor());
    long pid = process.pid();
    assertEquals(pid + " -1\n" + pid + " a b\n0\n1\n2\n", said);
  }

  @Test
  void aProgramThatIsNotThereLeavesThisOne() {
    ProcessReplacement succession = new ProcessReplacement(ImmutableList.of("/nonexistent"));
    assertEquals(
        "/nonexistent can't be started in this process",
        assertThrows(IOException.class, succession::begin).getMessage());
  }
}
