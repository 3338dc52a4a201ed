package io.systole.agents;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import io.systole.agents.CommandResult.Aftermath;
import io.systole.agents.ProcessTable.Row;
import io.systole.kernel.PlainText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Describes the processes of an agent at its timeout. Their command lines may contain secrets.
 *
 * <p>Source: proc_pid_stat(5), proc_pid_wchan(5), and the kernel's "Pressure Stall Information".
 */
final class TimeoutReport {

  private static final int MAX_PROCESSES = 12;
  private static final int MAX_STRANGERS = 3;
  private static final int MAX_COMMAND = 160;

  /** From this percentage on, waiting for CPU, memory or disks counts as a timeout's cause. */
  private static final int HIGH_PRESSURE = 20;

  private static final Pattern STALLED = Pattern.compile("some avg10=(\\d{1,3})");

  private static final ImmutableMap<String, String> PRESSURES =
      ImmutableMap.of("cpu", "the processor", "memory", "memory", "io", "disks");

  /** Maps kernel function names to what a process there waits for. The first match counts. */
  private static final ImmutableMap<String, String> WAITS =
      ImmutableMap.of(
          ".*(nfs|rpc_|cifs|ceph).*", "for a network file system",
          ".*(fuse|request_wait_answer).*", "for a file system",
          ".*(sb_start|percpu_rwsem).*", "for a frozen file system",
          ".*(lock_inode|flock|fcntl_setlk|locks_).*", "for a file lock",
          ".*(nanosleep|hrtimer_nano).*", "for a timer",
          ".*(pipe|fifo|wait_for_partner|tty_read).*", "for a pipe",
          ".*futex.*", "for a lock or another thread",
          ".*(poll|select|sk_wait|unix_|inet_|tcp_|wait_woken|skb_).*", "for an answer");

  private TimeoutReport() {}

  /** Reports on an agent's processes. {@code leader} is the agent's pid and its session id. */
  static Aftermath of(ProcessTable table, long leader) {
    List<Row> own = table.of(leader);
    Optional<Row> culprit =
        own.stream()
            .min(
                Comparator.<Row, Boolean>comparing(one -> !isStuck(one))
                    .thenComparing(table::hasChildren)
                    .thenComparing(Row::age, Comparator.reverseOrder()));
    List<Row> strangers =
        table.all().stream()
            .filter(one -> isStuck(one) && !own.contains(one) && !isKernel(one))
            .limit(MAX_STRANGERS)
            .toList();
    List<String> cause = new ArrayList<>();
    culprit.ifPresent(one -> cause.add(sentence(one)));
    if (culprit.filter(TimeoutReport::isStuck).isEmpty()) {
      strangers.forEach(one -> cause.add(name(one) + " (" + one.pid() + ") waited " + object(one)));
    }
    List<String> lines = new ArrayList<>(List.of("its processes at the timeout:"));
    own.stream().limit(MAX_PROCESSES).forEach(one -> lines.add(line(one, command(one))));
    if (own.size() > MAX_PROCESSES) {
      lines.add("  and " + (own.size() - MAX_PROCESSES) + " more");
      culprit
          .filter(one -> own.indexOf(one) >= MAX_PROCESSES)
          .ifPresent(one -> lines.add(line(one, command(one))));
    }
    if (!strangers.isEmpty()) {
      lines.add("other processes that wait in the kernel:");
      strangers.forEach(one -> lines.add(line(one, name(one))));
    }
    lines.add(pressure(cause));
    return new Aftermath(String.join("; ", cause), String.join("\n", lines) + "\n", "");
  }

  /**
   * A sentence such as "psql waited 58 s for the disk". The time is the age of the process, as the
   * kernel does not record when a wait began.
   */
  private static String sentence(Row process) {
    String time = " " + process.age().toSeconds() + " s";
    return name(process)
        + switch (process.status().state()) {
          case 'R' -> " had run for" + time + " and was still computing";
          case 'T', 't' -> " had run for" + time + " and was stopped by a signal";
          default -> (" waited" + time + " " + object(process)).stripTrailing();
        };
  }

  private static String object(Row process) {
    String function = process.read("wchan");
    return WAITS.entrySet().stream()
        .filter(one -> function.matches(one.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(isStuck(process) ? "for the disk" : "");
  }

  private static String line(Row process, String command) {
    String function = PlainText.line(process.read("wchan"));
    return "  "
        + process.pid()
        + " state "
        + process.status().state()
        + ", age "
        + process.age().toSeconds()
        + " s"
        + (function.isEmpty() || function.equals("0") ? "" : ", in " + function)
        + ": "
        + command;
  }

  /**
   * Returns the command line, shortened only between arguments. Secrets are hidden later, and a
   * secret that was cut in half would not be recognized.
   */
  private static String command(Row process) {
    StringBuilder command = new StringBuilder();
    for (String word : Splitter.on('\0').omitEmptyStrings().split(process.read("cmdline"))) {
      if (command.length() + word.length() > MAX_COMMAND) {
        command.append(command.isEmpty() ? name(process) : "").append(" ...");
        break;
      }
      command.append(command.isEmpty() ? "" : " ").append(word.replace('\n', ' '));
    }
    return command.isEmpty() ? name(process) : command.toString();
  }

  /**
   * Returns a line on how much of the time processes had to wait for CPU, memory and disks. Each
   * high percentage is also added to {@code cause}.
   */
  private static String pressure(List<String> cause) {
    List<String> shares = new ArrayList<>();
    PRESSURES.forEach((file, words) -> {
      Matcher stalled = STALLED.matcher(ProcessTable.text(Path.of("/proc/pressure", file)));
      if (stalled.find()) {
        shares.add(words + " " + stalled.group(1) + "%");
        if (Integer.parseInt(stalled.group(1)) >= HIGH_PRESSURE) {
          cause.add("the node waited for " + words + " " + stalled.group(1) + "% of the time");
        }
      }
    });
    String load =
        Splitter.on(' ')
            .splitToStream(ProcessTable.text(Path.of("/proc/loadavg")))
            .limit(3)
            .collect(Collectors.joining(" "));
    return (shares.isEmpty()
            ? "the kernel reports no pressure"
            : "pressure in the last 10 s: " + String.join(", ", shares))
        + "; load "
        + load;
  }

  private static boolean isStuck(Row process) {
    return process.status().state() == 'D';
  }

  private static boolean isKernel(Row process) {
    return process.status().session() == 0 && process.status().parent() <= 2 && process.pid() != 1;
  }

  private static String name(Row process) {
    return PlainText.line(process.status().name());
  }
}
