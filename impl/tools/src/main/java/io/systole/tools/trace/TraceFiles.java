package io.systole.tools.trace;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.kernel.trace.JsonException;
import io.systole.kernel.trace.TraceMerge;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The traces that a command line names: files, and folders with files that end in {@code .ndjson}.
 *
 * @param files the trace files, in the sequence of the command line
 */
record TraceFiles(ImmutableList<Path> files) {

  private static final String SUFFIX = ".ndjson";

  static TraceFiles of(List<String> names) throws AdminException {
    if (names.isEmpty()) {
      throw AdminException.usage(
          "FILE is missing", "Name a trace, or a folder with the traces of one run.");
    }
    ImmutableList.Builder<Path> files = ImmutableList.builder();
    for (String name : names) {
      Path path = Path.of(name);
      if (Files.isDirectory(path)) {
        files.addAll(within(path));
      } else {
        files.add(path);
      }
    }
    return new TraceFiles(files.build());
  }

  private static ImmutableList<Path> within(Path folder) throws AdminException {
    try (Stream<Path> all = Files.walk(folder)) {
      ImmutableList<Path> files =
          all.filter(file -> file.toString().endsWith(SUFFIX) && Files.isRegularFile(file))
              .sorted()
              .collect(ImmutableList.toImmutableList());
      if (files.isEmpty()) {
        throw new AdminException(
            Kind.NO_INPUT,
            folder + " has no file that ends in " + SUFFIX,
            "Nodes write traces where trace=\"FOLDER\" on <systole> says.");
      }
      return files;
    } catch (IOException | UncheckedIOException e) {
      throw unreadable(folder, e);
    }
  }

  ImmutableList<ImmutableList<String>> read() throws AdminException {
    ImmutableList.Builder<ImmutableList<String>> traces = ImmutableList.builder();
    for (Path file : files) {
      traces.add(lines(file));
    }
    return traces.build();
  }

  static ImmutableList<String> lines(Path file) throws AdminException {
    try {
      return ImmutableList.copyOf(text(file).lines().toList());
    } catch (CharacterCodingException e) {
      throw new AdminException(Kind.DATA, file + " is not UTF-8", "Name a trace.");
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  ImmutableList<String> merged() throws AdminException {
    ImmutableList<ImmutableList<String>> traces = read();
    return traces.size() == 1 ? traces.getFirst() : merge(traces);
  }

  /** Merges traces that are still being written. An incomplete last line of a file is left out. */
  ImmutableList<String> soFar() throws AdminException {
    List<ImmutableList<String>> traces = new ArrayList<>();
    for (Path file : files) {
      ImmutableList<String> whole = whole(file);
      if (!whole.isEmpty()) {
        traces.add(whole);
      }
    }
    return merge(traces);
  }

  private static ImmutableList<String> whole(Path file) throws AdminException {
    try {
      String text = text(file);
      return text.substring(0, text.lastIndexOf('\n') + 1)
          .lines()
          .collect(ImmutableList.toImmutableList());
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  private static ImmutableList<String> merge(List<ImmutableList<String>> traces)
      throws AdminException {
    try {
      return TraceMerge.merge(traces);
    } catch (JsonException e) {
      throw new AdminException(
          Kind.DATA,
          "a trace can't be read: " + e.getMessage(),
          "Have each file looked at alone by systole trace validate.");
    }
  }

  private static AdminException unreadable(Path path, Exception reason) {
    return new AdminException(
        Kind.NO_INPUT, path + " can't be read: " + reason, "Name a trace that is there.");
  }

  /** Reads a file, without the byte-order mark that some editors write. */
  private static String text(Path file) throws IOException {
    String text = Files.readString(file);
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }
}
