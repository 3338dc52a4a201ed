package io.systole.setup.report;

import io.systole.admin.timeline.EventTexts;
import io.systole.admin.timeline.TimeSpan;
import io.systole.node.disk.LogFileRotator;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lines that this node's daemons have logged in a span of time. */
final class NodeLogs {
  private static final Pattern DATED = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]{12}Z");

  private final TreeSet<String> entries = new TreeSet<>();
  private final long most;
  private long size;
  private boolean cut;

  private NodeLogs(long most) {
    this.most = most;
  }

  /** The log entries in a time span, sorted. Drops the oldest beyond {@code most} characters. */
  static String read(Path folder, TimeSpan span, long most) throws IOException {
    NodeLogs logs = new NodeLogs(most);
    for (Path file : LogFileRotator.files(folder)) {
      logs.read(file, EventTexts.TIME.format(span.from()), EventTexts.TIME.format(span.to()));
    }
    return (logs.cut ? "(older lines are left out)\n" : "") + String.join("", logs.entries);
  }

  private void read(Path file, String from, String to) throws IOException {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
      StringBuilder entry = new StringBuilder();
      boolean inside = false;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher time = DATED.matcher(line);
        if (time.lookingAt()) {
          add(entry);
          inside = time.group().compareTo(from) >= 0 && time.group().compareTo(to) <= 0;
        }
        if (inside) {
          entry.append(line).append('\n');
        }
      }
      add(entry);
    }
  }

  private void add(StringBuilder entry) {
    size += entries.add(entry.toString()) ? entry.length() : 0;
    entry.setLength(0);
    while (size > most) {
      size -= entries.removeFirst().length();
      cut = true;
    }
  }
}
