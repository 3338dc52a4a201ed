package io.systole.conformance.tlc;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.systole.conformance.tla.Tla;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * A separate JVM, with its own temporary folder, for one run of TLC. Runs can't share a JVM,
 * because TLC keeps static state. Runs can't share a folder, because TLC names its state folders by
 * the current second, and unpacks its standard modules there.
 */
public final class Fork implements AutoCloseable {

  private final Path folder;
  private final Process process;

  private Fork(Path folder, Process process) {
    this.folder = folder;
    this.process = process;
  }

  /**
   * The settings for starting the JVM.
   *
   * @param folder the working directory
   * @param libraries further folders in which TLC looks for modules
   * @param brief whether the JVM will end too soon to gain from the optimizing compiler
   */
  public record Order(
      Class<?> main,
      Path folder,
      ImmutableList<Path> libraries,
      List<String> arguments,
      boolean brief) {}

  public static Fork start(Order order) throws IOException {
    Path temporary = Files.createTempDirectory("systole-tlc");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:+UseSerialGC");
    command.add("-Xmx3000m");
    command.add("-Xss16m");
    command.add("-XX:TieredStopAtLevel=" + (order.brief() ? 1 : 4));
    // Limit inlining, which cuts the time spent in the JIT compiler to a quarter.
    command.addAll(
        List.of("-XX:FreqInlineSize=60", "-XX:InlineSmallCode=500", "-XX:MaxInlineLevel=6"));
    command.add("-Djava.io.tmpdir=" + temporary);
    command.add(
        "-DTLA-Library="
            + order.libraries().stream()
                .map(library -> library.toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator)));
    command.add("-cp");
    command.add(classPath(order.main()));
    command.add(order.main().getName());
    order
        .arguments()
        .forEach(argument -> command.add(argument.replace(METADIR, temporary.toString())));
    Process process =
        new ProcessBuilder(command)
            .directory(order.folder().toFile())
            .redirectError(ProcessBuilder.Redirect.to(temporary.resolve("stderr").toFile()))
            .start();
    return new Fork(temporary, process);
  }

  /** In the arguments for TLC, this text is replaced by the path of the temporary folder. */
  public static final String METADIR = "@folder@";

  public Process process() {
    return process;
  }

  public BufferedReader output() {
    return process.inputReader(StandardCharsets.UTF_8);
  }

  public String errors() throws IOException {
    return Files.readString(folder.resolve("stderr"));
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly();
    process.onExit().join();
    MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
  }

  /** Builds the class path from loaded classes, so it works however this JVM was started. */
  private static String classPath(Class<?> main) {
    Set<String> places = new LinkedHashSet<>();
    for (Class<?> type :
        ImmutableSet.of(main, tlc2.TLC.class, Tla.class, ImmutableList.class, NullMarked.class)) {
      try {
        places.add(
            Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString());
      } catch (URISyntaxException e) {
        throw new IllegalStateException("no place of " + type, e);
      }
    }
    return places.stream().collect(Collectors.joining(File.pathSeparator));
  }
}
