package io.systole.simulation;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.systole.kernel.Refusal;
import io.systole.simulation.engine.VirtualTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** Keeps the latest events as readable text, and a hash of all events to compare two runs. */
final class Story {

  private static final int LONGEST_LINE = 400;

  private Optional<SimulatedJournals> journals = Optional.empty();

  /** Far more events than the busiest second of a storm among five nodes has. */
  private static final int MAX_PER_SECOND = 50_000;

  private static final Formatter WORDING = new SimpleFormatter();

  private final VirtualTime time;
  private final long maxPerSecond;

  private final boolean hashed;
  private final Deque<Line> lines = new ArrayDeque<>();
  private final Hasher hasher = Hashing.sha256().newHasher();
  private int kept;
  private Level level = Level.WARNING;
  private long count;
  private long second;
  private long countAtSecond;

  /**
   * @param kept how many lines are kept for the reader
   * @param hashed whether every event is put into words, which costs as much as the run itself
   */
  Story(VirtualTime time, int kept, boolean hashed, int nodes) {
    // At a start each node makes a view, in which each receives a message of each.
    this.maxPerSecond = (long) MAX_PER_SECOND * Math.max(1, nodes * nodes * nodes / 1000);
    this.time = time;
    this.kept = kept;
    this.hashed = hashed;
  }

  /** Put into words only if somebody wants to read them. */
  private record Line(Duration at, String who, Object what, Optional<Refusal> refusal) {

    String text() {
      String said = who + " " + what + refusal.map(r -> " REFUSED " + r.name()).orElse("");
      String cut = said.length() > LONGEST_LINE ? said.substring(0, LONGEST_LINE) + "..." : said;
      return String.format(Locale.ROOT, "%10.4f %s", at.toNanos() / 1e9, cut);
    }
  }

  /** Keeps every line, and the whole logs of the daemons that start from now on. */
  void keepAll() {
    kept = Integer.MAX_VALUE;
    level = Level.INFO;
  }

  /** A machine took a step. */
  void stepped(String who, Object event, Optional<Refusal> refusal) {
    add(new Line(time.now(), who, event, refusal));
  }

  /** Something happened in the world. */
  void told(String what) {
    add(new Line(time.now(), "--", what, Optional.empty()));
  }

  /** A log whose warnings become lines of the story. */
  Logger log(String who) {
    Logger log =
        new Logger(who, null) {
          @Override
          public void log(LogRecord record) {
            add(
                new Line(
                    time.now(), who, "logs: " + WORDING.formatMessage(record), Optional.empty()));
          }
        };
    log.setLevel(level);
    return log;
  }

  long count() {
    return count;
  }

  /** The last lines, oldest first. */
  String text() {
    StringBuilder text = new StringBuilder();
    lines.forEach(line -> text.append(line.text()).append('\n'));
    return text.toString();
  }

  /** A hash over every line so far; zero if lines are not put into words. */
  String hash() {
    return hashed ? hasher.hash().toString() : "";
  }

  private void add(Line line) {
    count++;
    checkPace(line);
    if (hashed) {
      hasher.putString(
          line.at() + line.who() + line.what() + line.refusal() + "\n", StandardCharsets.UTF_8);
    }
    lines.add(line);
    if (lines.size() > kept) {
      lines.remove();
    }
  }

  /** A daemon that repeats a step without a pause would keep the schedule from ending. */
  private void checkPace(Line line) {
    if (line.at().toSeconds() != second) {
      second = line.at().toSeconds();
      countAtSecond = count;
    } else if (count - countAtSecond == maxPerSecond) {
      throw new BrokenPromise(Promise.NOTHING_CRASHES, "a daemon spins: " + line.text());
    }
  }

  /** Lets the daemons that start from now on record their events. */
  SimulatedJournals keepJournals() {
    journals = Optional.of(new SimulatedJournals(time));
    return journals.get();
  }

  Optional<SimulatedJournals> journals() {
    return journals;
  }
}
