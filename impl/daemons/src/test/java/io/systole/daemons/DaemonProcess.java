package io.systole.daemons;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command of a daemon in a process of its own, with the classes of the tests. */
public final class DaemonProcess {

  private DaemonProcess() {}

  /** Runs a role of {@code main} with the {@code systole.xml} of the folder. */
  public static ProcessBuilder of(Class<?> main, String role, Path folder, String... jvmOptions) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED"));
    command.addAll(List.of(jvmOptions));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName(), role));
    command.addAll(List.of("--config", folder.resolve("systole.xml").toString()));
    return new ProcessBuilder(command);
  }
}
