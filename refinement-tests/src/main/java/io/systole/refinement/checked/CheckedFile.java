package io.systole.refinement.checked;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.trace.Json;
import io.systole.kernel.trace.JsonException;
import io.systole.refinement.manifest.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The file {@code spec/PROTOCOL/checked.json}: one line per check. */
public final class CheckedFile {

  /** The file's name. */
  public static final String NAME = "checked.json";

  private record Entry(String inputs, Result result) {}

  private final Path file;
  private final SortedMap<String, Entry> entries = new TreeMap<>();

  private CheckedFile(Path file) {
    this.file = file;
  }

  /** Reads a protocol's file. A missing file has no results. */
  public static CheckedFile read(Manifest manifest) throws IOException {
    CheckedFile checked = new CheckedFile(manifest.folder().resolve(NAME));
    if (Files.exists(checked.file)) {
      try {
        ((Json.Members) Json.parse(Files.readString(checked.file)))
            .members()
            .forEach((name, entry) -> checked.entries.put(name, entry((Json.Members) entry)));
      } catch (JsonException | ClassCastException e) {
        throw new IOException(checked.file + " is damaged: restore it, and run ci/models", e);
      }
    }
    return checked;
  }

  private static Entry entry(Json.Members entry) {
    long steps = entry.get("steps") instanceof Json.Decimal(String text) ? Long.parseLong(text) : 0;
    return new Entry(
        text(entry, "inputs"), new Result(text(entry, "verdict"), steps, text(entry, "digest")));
  }

  private static String text(Json.Members entry, String name) {
    return entry.get(name) instanceof Json.Text(String value) ? value : "";
  }

  /** The names of all stored checks, stale or not. */
  public ImmutableSortedSet<String> names() {
    return ImmutableSortedSet.copyOf(entries.keySet());
  }

  /** The stored result; empty if there is none, or if an input has changed since. */
  public Optional<Result> result(Check check) throws IOException {
    Entry entry = entries.get(check.name());
    return entry != null && entry.inputs().equals(Inputs.hash(check))
        ? Optional.of(entry.result())
        : Optional.empty();
  }

  /**
   * Stores a result at once, so that an interrupted run keeps it.
   *
   * @param inputs their hash from before the run
   */
  void put(Check check, String inputs, Result result) throws IOException {
    entries.put(check.name(), new Entry(inputs, result));
    write();
  }

  /** Removes the results of all other checks. */
  void retain(Collection<Check> checks) throws IOException {
    if (entries.keySet().retainAll(checks.stream().map(Check::name).toList())) {
      write();
    }
  }

  private void write() throws IOException {
    Path part = file.resolveSibling(NAME + ".part");
    Files.writeString(
        part,
        entries.entrySet().stream()
            .map(entry -> line(entry.getKey(), entry.getValue()))
            .collect(Collectors.joining(",\n", "{\n", "\n}\n")));
    Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static String line(String name, Entry entry) {
    Result result = entry.result();
    return String.format(
        Locale.ROOT,
        "  %s: {\"verdict\": %s, %s%s\"inputs\": \"%s\"}",
        quoted(name),
        quoted(result.verdict()),
        result.steps() == 0 ? "" : "\"steps\": " + result.steps() + ", ",
        result.digest().isEmpty() ? "" : "\"digest\": \"" + result.digest() + "\", ",
        entry.inputs());
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
