package io.systole.daemons.supervisor;

import com.google.common.collect.ImmutableList;
import io.systole.node.BuildIds;
import io.systole.node.config.NodeConfiguration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The command that runs a role. */
@FunctionalInterface
public interface RoleLaunchCommand {

  ImmutableList<String> command(String role, NodeConfiguration configuration);

  /**
   * Launches the image's {@code bin/systoled}, or else the present JVM with its class path.
   *
   * @param main the class to run if there is no image
   */
  static RoleLaunchCommand ofThisProgram(Class<?> main) {
    return (role, configuration) ->
        thisProgram(
            main,
            ImmutableList.of(
                role, "--config", configuration.file().toString(), RoleProcess.NO_LOG_FILE));
  }

  /** The command that runs the currently installed program with {@code arguments}. */
  static ImmutableList<String> thisProgram(Class<?> main, ImmutableList<String> arguments) {
    Optional<Path> program =
        BuildIds.image().map(image -> image.resolve("bin/systoled")).filter(Files::isExecutable);
    return ImmutableList.<String>builder()
        .addAll(program.isPresent() ? ImmutableList.of(program.get().toString()) : thisJvm(main))
        .addAll(arguments)
        .build();
  }

  private static ImmutableList<String> thisJvm(Class<?> main) {
    ImmutableList.Builder<String> command = ImmutableList.builder();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("--enable-native-access=ALL-UNNAMED", "-XX:+UseSerialGC", "-Xmx256m");
    command.add("-XX:TieredStopAtLevel=1", "-Xshare:auto");
    BuildIds.image().ifPresent(image -> command.add("-D" + BuildIds.IMAGE + "=" + image));
    command.add("-cp", System.getProperty("java.class.path"), main.getName());
    return command.build();
  }
}
