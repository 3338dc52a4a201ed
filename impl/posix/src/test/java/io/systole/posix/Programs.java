package io.systole.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Runs programs of the system, and classes of the tests in a JVM of their own. */
final class Programs {

  private Programs() {}

  /** Runs a program that must succeed, and returns its output. */
  static String run(String... argv) throws IOException, InterruptedException {
    return run(ImmutableList.copyOf(argv));
  }

  static String run(List<String> argv) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(argv).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), argv + " printed " + said);
    return said;
  }

  static boolean succeeds(List<String> argv) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(argv).redirectErrorStream(true).start();
    process.getInputStream().readAllBytes();
    return process.waitFor() == 0;
  }

  /** The command that runs the main method of a class, with the class path of this test. */
  static ImmutableList<String> java(Class<?> main, String... options) {
    return javaWith(System.getProperty("java.class.path"), main, options);
  }

  static ImmutableList<String> javaWith(String classPath, Class<?> main, String... options) {
    return ImmutableList.<String>builder()
        .add(Path.of(System.getProperty("java.home"), "bin", "java").toString())
        .add("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
        .add("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow")
        .add(options)
        .add("-cp", classPath, main.getName())
        .build();
  }
}
