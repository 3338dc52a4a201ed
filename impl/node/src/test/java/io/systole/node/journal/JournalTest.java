package io.systole.node.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JournalTest {

  private static final JournalEntry.Recorder RECORDER =
      new JournalEntry.Recorder("n1", "cib", "cib");
  private static final Instant END = Instant.ofEpochSecond(4_000_000_000L);

  @TempDir private Path state;
  private final BlockingQueue<String> written = new LinkedBlockingQueue<>();

  @Test
  void eachTypeOfEventIsReadAsItWasWritten() throws IOException {
    List<ClusterEvent> events = samples();
    assertEquals(
        Set.of(ClusterEvent.class.getPermittedSubclasses()),
        events.stream().map(Object::getClass).collect(Collectors.toSet()));
    for (ClusterEvent event : events) {
      new JournalFiles(state).append("cib", line(5, event));
    }
    assertEquals(events, events(new JournalFiles(state).read(Instant.EPOCH, END, 1 << 20)));
  }

  @Test
  void tornLinesAndUnknownEventsAreSkipped() throws IOException {
    JournalFiles files = new JournalFiles(state);
    files.append("cib", line(1, dropped(1)) + line(2, dropped(2)).substring(0, 30) + "\0\0\n");
    files.append("cib", "3 <entry id='x' time='3'><newer/></entry>\n\n" + line(4, dropped(4)));
    assertEquals(List.of(dropped(1), dropped(4)), events(files.read(Instant.EPOCH, END, 1 << 20)));
  }

  @Test
  void aReadingHasTheNewestEntriesOfItsSpanFromAllFiles() throws IOException {
    JournalFiles files = new JournalFiles(state);
    for (int time = 1; time <= 9; time++) {
      files.append(time % 2 == 0 ? "cib" : "health", line(time, dropped(time)));
    }
    int size = line(1, dropped(1)).length();
    Element journal = files.read(Instant.ofEpochMilli(2), Instant.ofEpochMilli(7), 3L * size);
    assertEquals(List.of(dropped(5), dropped(6), dropped(7)), events(journal));
    assertEquals("true", journal.attribute("more", ""));
  }

  @Test
  void onlyARunThatWasNotEndedLeavesItsMark() {
    NodeRunningMarker mark =
        new RunningMarkerFile(
            state.resolve("journal"), Runnable::run, InstantSource.system(), Logger.getGlobal());
    List<String> found = new ArrayList<>();
    Consumer<Optional<NodeRunningMarker.Left>> note =
        left -> found.add(left.map(NodeRunningMarker.Left::boot).orElse("none"));
    mark.set("a", note);
    mark.renew();
    mark.set("b", note);
    mark.remove();
    mark.renew();
    mark.set("c", note);
    assertEquals(List.of("none", "a", "none"), found);
  }

  @Test
  void filesAreBounded() throws IOException {
    JournalFiles files = new JournalFiles(state);
    for (int time = 1; time <= 3; time++) {
      files.append(
          "cib", line(time, dropped(time)) + "\n".repeat((int) JournalFiles.MAX_FILE_BYTES));
    }
    assertEquals(List.of(dropped(2), dropped(3)), events(files.read(Instant.EPOCH, END, 1 << 20)));
    try (Stream<Path> all = Files.list(state.resolve(JournalFiles.FOLDER))) {
      assertEquals(2, all.count());
    }
  }

  @Test
  void aDiskThatHangsBlocksNobodyAndTheGapIsRecorded() throws InterruptedException {
    CountDownLatch disk = new CountDownLatch(1);
    CountDownLatch encoded = new CountDownLatch(1);
    try (EventJournal journal =
        journal(lines -> {
          written.add(lines);
          Uninterruptibles.awaitUninterruptibly(disk);
        })) {
      journal.record(dropped(0));
      String _ = next();
      for (int i = 0; i < 5; i++) {
        journal.record(
            new ClusterEvent.ProblemLogged(false, "x".repeat(FileJournal.MAX_WAITING_CHARS / 3)));
      }
      journal.recordAll(() -> {
        encoded.countDown();
        return List.of();
      });
      assertTrue(encoded.await(120, TimeUnit.SECONDS));
      disk.countDown();
      assertTrue(next().contains("<dropped count=\"3\"/>"));
    }
  }

  @Test
  void afterAFullDiskTheNextLineBeginsAnew() throws InterruptedException {
    AtomicBoolean full = new AtomicBoolean();
    try (EventJournal journal =
        journal(lines -> {
          boolean fails = full.get();
          written.add(lines);
          if (fails) {
            throw new IOException("No space left on device");
          }
        })) {
      journal.record(dropped(7));
      String _ = next();
      full.set(true);
      journal.record(dropped(8));
      assertFalse(next().startsWith("\n"));
      full.set(false);
      journal.record(dropped(9));
      String lines = next();
      assertTrue(lines.startsWith("\n") && lines.contains("<dropped count=\"1\"/>"), lines);
    }
  }

  private String next() throws InterruptedException {
    String lines = written.poll(120, TimeUnit.SECONDS);
    assertNotNull(lines);
    return lines;
  }

  private static EventJournal journal(FileJournal.Appender disk) {
    Logger log = Logger.getAnonymousLogger();
    log.setUseParentHandlers(false);
    return new FileJournal(disk, RECORDER, InstantSource.system(), log);
  }

  private static ClusterEvent dropped(long count) {
    return new ClusterEvent.EventsDropped(count);
  }

  private static String line(long millis, ClusterEvent event) {
    return JournalFiles.line(JournalEntry.of(Instant.ofEpochMilli(millis), RECORDER, 1, event));
  }

  private static List<ClusterEvent> events(Element journal) {
    return journal.children().stream()
        .flatMap(entry -> JournalCodec.read(entry).stream())
        .map(JournalEntry::event)
        .toList();
  }

  private static List<ClusterEvent> samples() {
    ImmutableList<String> nodes = ImmutableList.of("n1", "n2");
    var lost = ImmutableList.of(new ClusterEvent.Interruption("db-clone", "db", true));
    var detail = new ConfigurationDiff.Detail("parameter ip", Optional.empty(), Optional.of("<a>"));
    var item =
        new ConfigurationDiff.Item(
            ConfigurationDiff.Kind.CHANGED, "primitive", "db", ImmutableList.of(detail));
    var basis =
        new ClusterEvent.Basis(
            END,
            "db",
            true,
            ImmutableList.of(new ClusterEvent.Step("promote", "n1")),
            new ClusterEvent.News(
                "",
                "0.2.0",
                nodes,
                nodes.reverse(),
                nodes.subList(0, 1),
                nodes.subList(1, 2),
                ImmutableList.of()));
    var result = new ClusterEvent.Result(true, 5, 0, 12, "why", "two\r\nlines \"ü\"");
    return List.of(
        new ClusterEvent.ConfigurationChanged(
            "0.2.0", "ann", "n2", true, new ConfigurationDiff(ImmutableList.of(item)), 3),
        new ClusterEvent.ViewChanged("3@n1", nodes, nodes.subList(0, 1), ImmutableList.of(), true),
        new ClusterEvent.NodeStopping("n1"),
        new ClusterEvent.NodeLeft("4@n1", "n2", false, true, 2200, lost, 7),
        new ClusterEvent.NodeStarted(
            "n1", END, Optional.of(new ClusterEvent.LastRun(END, 7)), nodes, lost),
        new ClusterEvent.AllNodesLost(END, lost),
        new ClusterEvent.Decided("db:0", "db-clone", "Promote db:0", Optional.empty()),
        new ClusterEvent.Decided("db:0", "db-clone", "Promote db:0", Optional.of(basis)),
        new ClusterEvent.OperationEnded(
            "db", "db-clone", "n1", "monitor", 10, result, lost, ClusterEvent.Call.UNKNOWN),
        new ClusterEvent.OperationEnded(
            "db",
            "db-clone",
            "n1",
            "notify",
            0,
            result,
            lost,
            new ClusterEvent.Call("a", "pre-stop", true)),
        new ClusterEvent.FailureTolerated(
            new ClusterEvent.OperationEnded(
                "db", "db-clone", "n1", "stop", 0, result, lost, ClusterEvent.Call.UNKNOWN),
            1,
            2),
        new ClusterEvent.FailureCleared("db", "db-clone", "n1"),
        new ClusterEvent.FencingRequested("n2", "off"),
        new ClusterEvent.FencingEnded(
            "7", "n2", "off", false, "n1", "controller@n1", END, "why", lost),
        new ClusterEvent.NodeFoundOff("n2", ImmutableList.of("a", "b"), 400),
        new ClusterEvent.HealthChanged("disk", "red", "full"),
        new ClusterEvent.RevertDecided(ClusterEvent.RevertOutcome.REVERTED, ImmutableList.of("db")),
        new ClusterEvent.ProblemLogged(true, "message"),
        dropped(2));
  }
}
